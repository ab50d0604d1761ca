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
  <artifactId>cli</artifactId>

  <dependencies>
    <dependency><groupId>io.tocsin</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>replay</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>services</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>storage-adapter</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-client</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-client</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
