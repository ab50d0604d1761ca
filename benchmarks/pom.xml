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
  <artifactId>benchmarks</artifactId>

  <dependencies>
    <dependency><groupId>io.tocsin</groupId><artifactId>jepsen</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>alert-pipeline</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>rule-evaluator</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>storage-adapter</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>templates</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor-v3</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-model</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
