<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tocsin</groupId>
    <artifactId>tocsin</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>cluster-mesh</artifactId>

  <dependencies>
    <dependency><groupId>io.tocsin</groupId><artifactId>kernel</artifactId></dependency>
    <!-- Membership and messaging only. Its other dependencies (Spring Boot, a BPMN model, Kotlin, zeebe-util) are not shipped. -->
    <dependency>
      <groupId>io.camunda</groupId><artifactId>zeebe-atomix-cluster</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.camunda</groupId><artifactId>zeebe-atomix-utils</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Atomix's interfaces mention a meter registry. -->
    <dependency>
      <groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId>
      <exclusions>
        <exclusion><groupId>io.micrometer</groupId><artifactId>micrometer-observation</artifactId></exclusion>
        <exclusion><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></exclusion>
        <exclusion><groupId>org.latencyutils</groupId><artifactId>LatencyUtils</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
