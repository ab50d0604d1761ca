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
  <artifactId>simulation</artifactId>

  <properties>
    <skipTests>${skip.simulations}</skipTests>
    <test.jit>${simulation.jit}</test.jit>
    <!-- SimThreads schedules virtual threads itself, and abandons those of a crashed member.
         Sampling exemplars would share a lock with a timer thread of the metrics library. -->
    <test.options>--add-opens=java.base/java.lang=ALL-UNNAMED -Dio.prometheus.metrics.exemplars_enabled=false -Djdk.trackAllThreads=false</test.options>
  </properties>

  <dependencies>
    <dependency><groupId>io.tocsin</groupId><artifactId>cluster-mesh</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>alert-pipeline</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>rule-evaluator</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>storage-adapter</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>testkit</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>member</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>rule-evaluator</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-client</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
