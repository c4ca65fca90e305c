<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Sizes only. Layout belongs to the formatter, mistakes to the compiler's plugins. -->
<module name="Checker">
  <!-- The formatter wraps code, but no Javadoc. The path of a sample must stay on one line. -->
  <module name="RegexpSingleline">
    <property name="format" value="^(?=.{121})\s*(/?\*|//)(?! &lt;!-- from: )"/>
    <property name="message" value="Wrap this comment at 120 columns."/>
    <property name="fileExtensions" value="java"/>
  </module>
  <module name="TreeWalker">
    <module name="MethodLength">
      <property name="max" value="40"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="7"/>
    </module>
    <module name="NestedTryDepth">
      <property name="max" value="0"/>
    </module>
    <module name="NestedIfDepth">
      <property name="max" value="1"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
  </module>
</module>
