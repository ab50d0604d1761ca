<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tocsin</groupId>
    <artifactId>tocsin</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>coverage</artifactId>
  <packaging>pom</packaging>

  <!-- The report covers the shipped modules. Those in the test scope only contribute their tests. -->
  <dependencies>
    <dependency><groupId>io.tocsin</groupId><artifactId>cluster-mesh</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>alert-pipeline</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>rule-evaluator</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>notifiers</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>storage-adapter</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>promql</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>templates</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-client</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>server</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-api</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>web-ui</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>cli</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>kubernetes-controller</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>replay</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>services</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>member</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>jepsen</artifactId><version>${project.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.jacoco</groupId>
        <artifactId>jacoco-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>report</id>
            <phase>verify</phase>
            <goals><goal>report-aggregate</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
