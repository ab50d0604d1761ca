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
  <artifactId>http-api</artifactId>

  <dependencies>
    <dependency><groupId>io.tocsin</groupId><artifactId>cluster-mesh</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>replay</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>services</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>member</artifactId></dependency>
    <!-- Dropwizard's command line, YAML configuration, JMX reporter and setuid support are not used. -->
    <dependency>
      <groupId>io.dropwizard</groupId><artifactId>dropwizard-core</artifactId>
      <exclusions>
        <exclusion><groupId>net.sourceforge.argparse4j</groupId><artifactId>argparse4j</artifactId></exclusion>
        <exclusion><groupId>io.dropwizard</groupId><artifactId>dropwizard-configuration</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId></exclusion>
        <exclusion><groupId>org.slf4j</groupId><artifactId>jcl-over-slf4j</artifactId></exclusion>
        <exclusion><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-jmx</artifactId></exclusion>
        <exclusion><groupId>net.java.dev.jna</groupId><artifactId>jna-jpms</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>at.favre.lib</groupId><artifactId>bcrypt</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor-v3</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tocsin</groupId><artifactId>http-client</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Other modules' tests use this module's test fixtures. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><goals><goal>test-jar</goal></goals><configuration><skip>false</skip></configuration></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
