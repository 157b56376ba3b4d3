<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC
		"-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
		"https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
	<suppress files="[\\/]src[\\/]test[\\/]java[\\/]" checks="Javadoc" />
	<!-- Nobody asks since when: tests, what is not published, and the packages of the core that are no public API. -->
	<suppress files="[\\/]src[\\/]test[\\/]java[\\/]" id="since" />
	<suppress files="[\\/]atomix-(benchmarks|faults|spring-sample)[\\/]" id="since" />
	<suppress files="[\\/]io[\\/]github[\\/]atomixspring[\\/](elastic|gateway|link|peer|port|protocol|proxy|raft|replication|server|session|spelling|statemachine|storage|wire)[\\/]" id="since" />
</suppressions>
