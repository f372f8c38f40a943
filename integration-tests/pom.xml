<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>0.3.0</version>
  </parent>
  <artifactId>integration-tests</artifactId>
  <packaging>jar</packaging>
  <properties>
    <!-- With its usual inlining, the optimizing compiler takes a third of the simulator's first minutes. -->
    <test.jvm.unit>-XX:+UseParallelGC -XX:+UseTransparentHugePages -XX:MaxInlineLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=500</test.jvm.unit>
  </properties>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>crm-core</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>crmsh</artifactId><scope>test</scope></dependency>
    <!-- Only for build order: the distribution must be assembled before these tests start it. -->
    <dependency><groupId>org.quorate</groupId><artifactId>packaging</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>0.30.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <includes><include>**/*IT.java</include><include>**/UpgradeTrial.java</include></includes>
        </configuration>
        <executions>
          <!-- Two clusters run at once, each in its own namespaces. A third finds no free processor on two cores. -->
          <execution>
            <id>together</id>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration>
              <forkCount>2</forkCount>
              <groups>(${tags.it}) &amp; !alone</groups>
              <summaryFile>${project.build.directory}/failsafe-reports/summary-together.xml</summaryFile>
            </configuration>
          </execution>
          <!-- A class with @Tag("alone") needs the processors, or uses a short failure-detection. -->
          <execution>
            <id>alone</id>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration><groups>(${tags.it}) &amp; alone</groups></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
