<?xml version="1.0"?>
<!DOCTYPE module PUBLIC
		"-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
		"https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="com.puppycrawl.tools.checkstyle.Checker">
	<module name="com.puppycrawl.tools.checkstyle.filters.SuppressionFilter">
		<property name="file" value="${config_loc}/suppressions.xml" />
	</module>

	<!-- The checks of the Spring projects; the license header is theirs, with a single year. -->
	<module name="io.spring.javaformat.checkstyle.SpringChecks">
		<property name="headerCopyrightPattern" value="20\d\d" />
		<!-- Both checks are repeated below: without the author tag, and without required tags. -->
		<property name="excludes" value="com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocTypeCheck,com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocMethodCheck" />
		<!-- AssertJ, Awaitility, BDDMockito, Mockito and Spring's test DSLs are allowed by SpringChecks itself. -->
		<property name="avoidStaticImportExcludes"
			value="com.tngtech.archunit.base.DescribedPredicate.*,
				com.tngtech.archunit.core.domain.JavaCall.Predicates.*,
				com.tngtech.archunit.core.domain.JavaClass.Predicates.*,
				com.tngtech.archunit.lang.conditions.ArchConditions.*,
				com.tngtech.archunit.lang.conditions.ArchPredicates.*,
				com.tngtech.archunit.lang.syntax.ArchRuleDefinition.*,
				com.tngtech.archunit.library.Architectures.*,
				com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.*" />
	</module>

	<module name="com.puppycrawl.tools.checkstyle.TreeWalker">
		<module name="com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocTypeCheck">
			<property name="scope" value="package" />
			<property name="allowMissingParamTags" value="true" />
			<property name="allowUnknownTags" value="true" />
		</module>
		<module name="com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocMethodCheck">
			<property name="allowMissingParamTags" value="true" />
			<property name="allowMissingReturnTag" value="true" />
		</module>
		<module name="com.puppycrawl.tools.checkstyle.checks.javadoc.MissingJavadocTypeCheck">
			<property name="scope" value="package" />
		</module>
		<module name="io.spring.javaformat.checkstyle.check.SpringJavadocCheck">
			<property name="id" value="api" />
			<property name="publicOnlySinceTags" value="true" />
			<property name="requireSinceTag" value="true" />
		</module>
		<module name="io.spring.javaformat.checkstyle.check.SpringJUnit5Check" />
		<module name="com.puppycrawl.tools.checkstyle.checks.regexp.RegexpSinglelineJavaCheck">
			<property name="format" value="^\s+\*\s+@author\b" />
			<property name="message" value="History knows the authors: leave out the author tag." />
		</module>
		<module name="com.puppycrawl.tools.checkstyle.checks.TodoCommentCheck">
			<property name="format" value="TODO|FIXME|XXX" />
		</module>
	</module>
</module>
