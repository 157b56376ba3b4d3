<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC
		"-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
		"https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
	<suppress files="[\\/]src[\\/]test[\\/]java[\\/]" checks="Javadoc" />
	<!-- Only the API needs @since: not tests, what is not published, or what is internal. -->
	<suppress files="[\\/]src[\\/]test[\\/]java[\\/]" id="api" />
	<suppress files="[\\/]atomix-(benchmarks|faults|spring-sample)[\\/]" id="api" />
	<suppress files="[\\/]io[\\/]github[\\/]atomixspring[\\/]internal[\\/]" id="api" />
	<!-- Spring instantiates an auto-configuration even if all its bean methods are static. -->
	<suppress files="AutoConfiguration\.java$" checks="HideUtilityClassConstructor" />
</suppressions>
