<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.tocsin</groupId>
  <artifactId>tocsin</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Tocsin</name>
  <description>A gossip-clustered, highly available alert manager and PromQL rule engine.</description>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0</url></license>
  </licenses>

  <modules>
    <module>libs/kernel</module>
    <module>testing/testkit</module>
    <module>libs/templates</module>
    <module>cluster-mesh</module>
    <module>alert-pipeline</module>
    <module>libs/promql</module>
    <module>rule-evaluator</module>
    <module>libs/http-client</module>
    <module>notifiers</module>
    <module>storage-adapter</module>
    <module>config</module>
    <module>app/replay</module>
    <module>app/services</module>
    <module>app/member</module>
    <module>app/http-api</module>
    <module>app/web-ui</module>
    <module>app/cli</module>
    <module>app/kubernetes-controller</module>
    <module>app/server</module>
    <module>testing/simulation</module>
    <module>testing/jepsen</module>
    <module>benchmarks</module>
  </modules>

  <properties>
    <!-- Tocsin's version. Change it with tools/version. -->
    <revision>0.10.0</revision>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-24T00:00:00Z</project.build.outputTimestamp>
    <jdk.release>25</jdk.release>
    <maven.compiler.release>${jdk.release}</maven.compiler.release>

    <dropwizard.version>5.0.3</dropwizard.version>
    <!-- These replace the versions that Dropwizard names. It needs Jersey 3.1 and Hibernate Validator 8. -->
    <jersey.version>3.1.12</jersey.version>
    <hibernate.validator.version>8.0.6.Final</hibernate.validator.version>
    <guava.version>33.8.0-jre</guava.version>
    <!-- Dropwizard's request log needs Logback 1.5, but JettyFactory turns it off. -->
    <logback.version>1.6.10</logback.version>
    <jetty.version>12.1.16</jetty.version>
    <jackson.version>2.23.1</jackson.version>
    <netty.version>4.2.22.Final</netty.version>
    <zeebe.atomix.version>8.8.9</zeebe.atomix.version>
    <!-- Atomix's interfaces name its meter registry. The version that Atomix was built with has vulnerabilities. -->
    <micrometer.version>1.18.1</micrometer.version>
    <snakeyaml.engine.version>3.2</snakeyaml.engine.version>
    <mustache.version>0.9.14</mustache.version>
    <ical4j.version>4.5.2</ical4j.version>
    <commonmark.version>0.33.0</commonmark.version>
    <java.diff.utils.version>4.18</java.diff.utils.version>
    <autolink.version>0.12.0</autolink.version>
    <uplot.version>1.6.30</uplot.version>
    <angus.mail.version>2.0.5</angus.mail.version>
    <aws.version>2.61.10</aws.version>
    <jakarta.mail.version>2.1.5</jakarta.mail.version>
    <re2j.version>1.9</re2j.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <kafka.version>4.4.0</kafka.version>
    <!-- Kafka's native codecs, whose fixes come sooner than its own releases. -->
    <lz4.version>1.17.1</lz4.version>
    <snappy.version>1.1.10.13</snappy.version>
    <zstd.version>1.6.0-3</zstd.version>
    <roaring.version>2.0.0</roaring.version>
    <aircompressor.version>3.18</aircompressor.version>
    <protobuf.version>4.37.1</protobuf.version>
    <prometheus.metrics.version>1.10.0</prometheus.metrics.version>
    <picocli.version>4.7.7</picocli.version>
    <nimbus.jose.version>10.11</nimbus.jose.version>
    <nimbus.oidc.version>11.39.1</nimbus.oidc.version>
    <!-- Only tests use it. Its newest version needs Jackson 3. -->
    <json.schema.version>1.5.9</json.schema.version>
    <bcrypt.version>0.10.2</bcrypt.version>
    <caffeine.version>3.3.1</caffeine.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- The project uses JUnit 5, and none of its libraries needs 6. -->
    <junit.version>5.14.5</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <helm-java.version>0.0.21</helm-java.version>
    <!-- Only tests use it. Version 8 needs Jackson 3. -->
    <kubernetes-model.version>7.4.0</kubernetes-model.version>
    <greenmail.version>2.1.19</greenmail.version>
    <slack.version>1.61.0</slack.version>
    <jmh.version>1.37</jmh.version>
    <errorprone.version>2.53.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <jspecify.version>1.0.1</jspecify.version>
    <google-java-format.version>2.0.0</google-java-format.version>

    <!-- Test tiers are JUnit tags: see CONTRIBUTING.md. -->
    <extended.tags>peers,release,containers,namespaces,long,browser,faults</extended.tags>
    <!-- tools/test runs the extended tests in parts. A module belongs to `server` unless its POM names another part. -->
    <skip.server>false</skip.server>
    <skip.simulations>false</skip.simulations>
    <skip.jepsen>false</skip.jepsen>
    <skipTests>${skip.server}</skipTests>
    <!-- Failsafe does not read skipTests. -->
    <skipITs>${skipTests}</skipITs>
    <!-- What a test prints goes to its report. tools/test shows it if the test fails. -->
    <test.output.to.file>true</test.output.to.file>
    <excludedGroups>${extended.tags},soak</excludedGroups>
    <!-- Most test JVMs end before the optimizing compiler pays off. -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>
    <!-- The start-up cache costs more than the one real process of the quick tests would gain from it. -->
    <test.no.aot>1</test.no.aot>
    <!-- Simulations get the optimizing compiler in the tiers that run them for minutes. -->
    <simulation.jit>-XX:TieredStopAtLevel=1</simulation.jit>
    <server.forks>2</server.forks>
    <test.options/>
    <coverage.agent/>
    <!-- Without the two sizes, loading classes and compiling them would cause full collections. -->
    <surefire.jvm>-XX:MetaspaceSize=512m -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages ${test.jit} ${test.options} -Xmx2g --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</surefire.jvm>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.eclipse.jetty.ee10</groupId><artifactId>jetty-ee10-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.glassfish.jersey</groupId><artifactId>jersey-bom</artifactId><version>${jersey.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-bom</artifactId><version>${slf4j.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.dropwizard</groupId><artifactId>dropwizard-bom</artifactId><version>${dropwizard.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.dropwizard</groupId><artifactId>dropwizard-dependencies</artifactId><version>${dropwizard.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>io.tocsin</groupId><artifactId>kernel</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>templates</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>cluster-mesh</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>alert-pipeline</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>rule-evaluator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>notifiers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>storage-adapter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>config</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>promql</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>http-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>replay</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>services</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>member</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>http-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>web-ui</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>kubernetes-controller</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>promql</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>rule-evaluator</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>http-client</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>services</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.tocsin</groupId><artifactId>http-api</artifactId><version>${project.version}</version><type>test-jar</type></dependency>

      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-trace</artifactId><version>${opentelemetry.version}</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp-common</artifactId><version>${opentelemetry.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml.engine.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.guava</groupId><artifactId>listenablefuture</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.hibernate.validator</groupId><artifactId>hibernate-validator</artifactId><version>${hibernate.validator.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.metrics.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-model</artifactId><version>${prometheus.metrics.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-config</artifactId><version>${prometheus.metrics.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId><version>${prometheus.metrics.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.metrics.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus.metrics.version}</version></dependency>
      <dependency><groupId>io.camunda</groupId><artifactId>zeebe-atomix-cluster</artifactId><version>${zeebe.atomix.version}</version></dependency>
      <dependency><groupId>io.camunda</groupId><artifactId>zeebe-atomix-utils</artifactId><version>${zeebe.atomix.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>com.github.spullara.mustache.java</groupId><artifactId>compiler</artifactId><version>${mustache.version}</version></dependency>
      <dependency><groupId>org.mnode.ical4j</groupId><artifactId>ical4j</artifactId><version>${ical4j.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-autolink</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.nibor.autolink</groupId><artifactId>autolink</artifactId><version>${autolink.version}</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>${java.diff.utils.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <dependency><groupId>jakarta.mail</groupId><artifactId>jakarta.mail-api</artifactId><version>${jakarta.mail.version}</version></dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>${angus.mail.version}</version></dependency>
      <!-- The AWS SDK sends through http-client, so its own HTTP clients are excluded. -->
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sso</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>ssooidc</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId><version>${roaring.version}</version></dependency>
      <dependency><groupId>io.airlift</groupId><artifactId>aircompressor-v3</artifactId><version>${aircompressor.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.jose.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>${nimbus.oidc.version}</version></dependency>
      <dependency>
        <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json.schema.version}</version>
        <exclusions>
          <exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>at.favre.lib</groupId><artifactId>bcrypt</artifactId><version>${bcrypt.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><version>${testcontainers.version}</version></dependency>
      <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><version>${helm-java.version}</version></dependency>
      <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-apps</artifactId><version>${kubernetes-model.version}</version></dependency>
      <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-policy</artifactId><version>${kubernetes-model.version}</version></dependency>
      <dependency><groupId>com.slack.api</groupId><artifactId>slack-api-client</artifactId><version>${slack.version}</version></dependency>
      <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><version>${greenmail.version}</version></dependency>
      <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><version>${google-java-format.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>0.8.16</version></plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>versions-maven-plugin</artifactId>
          <version>2.26.1</version>
          <configuration><ignoredVersions>(?i).*[.-](alpha|beta|rc|cr|m)[.-]?\d*.*</ignoredVersions></configuration>
        </plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>templating-maven-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <release>${jdk.release}</release>
            <showWarnings>true</showWarnings>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>@{coverage.agent} ${surefire.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>${test.output.to.file}</redirectTestOutputToFile>
            <systemPropertyVariables>
              <tocsin.root>${maven.multiModuleProjectDirectory}</tocsin.root>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>@{coverage.agent} ${surefire.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>${test.output.to.file}</redirectTestOutputToFile>
            <systemPropertyVariables>
              <tocsin.root>${maven.multiModuleProjectDirectory}</tocsin.root>
            </systemPropertyVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>toolchain</id>
            <inherited>false</inherited>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>The build needs Maven 3.10. ./tocsin and tools/test install it.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[${jdk.release},)</version>
                  <message>Maven must run on a JDK ${jdk.release}. ./tocsin and tools/test install one.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Installed POMs must state the version, or other projects could not find their parent. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals><goal>flatten</goal></goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <flattenedPomFilename>flattened-pom.xml</flattenedPomFilename>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Runs only the tests that need other programs, root or minutes. -->
    <profile>
      <id>extended</id>
      <properties>
        <groups>${extended.tags}</groups>
        <excludedGroups>soak</excludedGroups>
        <test.no.aot/>
        <simulation.jit/>
      </properties>
    </profile>
    <!-- Runs only the tests with fresh seeds, very large clusters or days of accelerated time. -->
    <profile>
      <id>soak</id>
      <properties>
        <groups>soak</groups>
        <excludedGroups/>
        <!-- TeamFairnessTest measures delays, so no other members may start beside it. -->
        <server.forks>1</server.forks>
        <test.no.aot/>
        <simulation.jit/>
      </properties>
    </profile>
    <!-- Runs the tests of both tiers in one build. -->
    <profile>
      <id>all-tests</id>
      <properties>
        <excludedGroups>soak</excludedGroups>
        <test.no.aot/>
        <simulation.jit/>
      </properties>
    </profile>
    <!-- The linters: compiler warnings, Error Prone, NullAway, Enforcer, the formatter and the conventions. -->
    <profile>
      <id>lint</id>
      <!-- tools/check creates this file in the modules that have changed. -->
      <activation><file><exists>${basedir}/target/lint</exists></file></activation>
      <modules>
        <module>testing/gates</module>
      </modules>
      <properties>
        <errorprone.excluded>.*/target/generated-sources/.*</errorprone.excluded>
        <!-- Error Prone checks sources and tests; NullAway checks sources only. -->
        <errorprone>-Xplugin:ErrorProne -Xep:ArrayRecordComponent:OFF -XepOpt:NullAway:OnlyNullMarked=true -XepExcludedPaths:${errorprone.excluded}</errorprone>
        <errorprone.main>${errorprone} -Xep:NullAway:ERROR -XepOpt:NullAway:JSpecifyMode=true</errorprone.main>
        <!-- Tests bind to loopback literals, split their own fixtures and name their configuration templates. -->
        <errorprone.test>${errorprone} -Xep:NullAway:OFF -Xep:AddressSelection:OFF -Xep:StringSplitter:OFF -Xep:InlineFormatString:OFF -XepCompilingTestOnlyCode</errorprone.test>
      </properties>
      <build>
        <plugins>
          <!-- Classes that were compiled without this profile would look up to date, and escape the checks. -->
          <plugin>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>discard-classes</id>
                <phase>initialize</phase>
                <goals><goal>clean</goal></goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.directory}</directory>
                      <includes><include>*classes/**/*.class</include></includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xlint:all,-processing,-classfile,-path</arg>
                <arg>-Xdoclint:all,-missing</arg>
                <arg>-Werror</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration><compilerArgs combine.children="append"><arg>${errorprone.main}</arg></compilerArgs></configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration><compilerArgs combine.children="append"><arg>${errorprone.test}</arg></compilerArgs></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>rules</id>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <dependencyConvergence/>
                    <bannedDependencies>
                      <excludes>
                        <exclude>org.springframework*</exclude>
                        <exclude>org.springframework.boot</exclude>
                        <exclude>org.jetbrains.kotlin</exclude>
                        <exclude>org.camunda.bpm.model</exclude>
                        <exclude>io.camunda:zeebe-bpmn-model</exclude>
                        <exclude>commons-logging</exclude>
                        <exclude>log4j</exclude>
                      </excludes>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Adds the jars with sources and Javadoc, for tools/release. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution><goals><goal>jar-no-fork</goal></goals></execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <executions>
              <execution><goals><goal>jar</goal></goals></execution>
            </executions>
            <configuration>
              <!-- JavadocTest checks the comments. -->
              <doclint>none</doclint>
              <quiet>true</quiet>
              <additionalOptions><option>--no-fonts</option></additionalOptions>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Writes a coverage report to testing/coverage/target/site/jacoco-aggregate. No figure in it fails the build. -->
    <profile>
      <id>coverage</id>
      <modules>
        <module>testing/coverage</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <executions>
              <execution>
                <goals><goal>prepare-agent</goal></goals>
                <configuration>
                  <propertyName>coverage.agent</propertyName>
                  <includes><include>tocsin.*</include></includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
