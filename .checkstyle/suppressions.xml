<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN" "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
  <!-- A record has a parameter for each of its components. -->
  <suppress checks="ParameterNumber" files="(Options|Evidence)\.java$"/>
  <!-- Spring Boot passes each field of a request as a parameter. -->
  <suppress checks="ParameterNumber" files="RedlockActuatorEndpoint\.java$"/>
  <!-- The constructor of Spring Boot's discoverer has eight. -->
  <suppress checks="ParameterNumber" files="FixedPaths\.java$"/>
</suppressions>
