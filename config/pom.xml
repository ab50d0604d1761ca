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
  <artifactId>config</artifactId>

  <dependencies>
    <dependency><groupId>io.tocsin</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>alert-pipeline</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>rule-evaluator</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>notifiers</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>templates</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>promql</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-client</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-client</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
