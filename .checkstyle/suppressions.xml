<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN" "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<!-- Classes that Camel, Spring and JMX need public and full of accessors. They are listed in PublicApiTest as well. -->
<suppressions>
  <suppress checks="FileLength" files="Redlock(Component|Endpoint|Configuration|ClusterService)\.java$"/>
  <suppress checks="FileLength" files="(Properties|HealthCheck|DevConsole)\.java$"/>
  <suppress checks="FileLength" files="Managed\w+\.java$"/>
  <!-- Records of options keep their released constructors. -->
  <suppress checks="ParameterNumber" files="Options\.java$"/>
</suppressions>
