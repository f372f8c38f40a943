<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>0.3.0</version>
  </parent>
  <!-- The incremental build that replaces Maven in the test and quick modes of ./verify. -->
  <artifactId>build-tools</artifactId>
  <packaging>jar</packaging>
  <properties>
    <!-- The formatter of the Spotless version in use. -->
    <jdt.version>3.48.0</jdt.version>
  </properties>
  <dependencies>
    <dependency><groupId>org.eclipse.jdt</groupId><artifactId>org.eclipse.jdt.core</artifactId><version>${jdt.version}</version></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId></dependency>
    <!-- Checks edited files, as the compiler plugin does in every other build. -->
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${error-prone.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version><scope>runtime</scope></dependency>
  </dependencies>
</project>
