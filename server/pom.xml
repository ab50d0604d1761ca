<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tocsin</groupId>
    <artifactId>tocsin</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>server</artifactId>

  <dependencies>
    <dependency><groupId>io.tocsin</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>cluster-mesh</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>alert-pipeline</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>rule-evaluator</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>notifiers</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>templates</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>storage-adapter</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>replay</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-api</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>web-ui</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>cli</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The distribution is a class path: this module's jar beside lib/, which suits the AOT cache. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
              <silent>true</silent>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
