package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Commands.Outcome;

/// Runs the scripts that find or install the JDK and Maven, with a folder as their mirror.
@Tag("release")
@Jvms(1)
class ToolchainIT {
  private static final String USE_MAVEN = ". tools/toolchain.sh; mvn --version";

  @TempDir Path home;

  @BeforeEach
  void prepareAMachineWithAnOldMaven() {
    run("""
    cp -r "$ROOT/tools" .
    program bin/mvn 'echo Apache Maven 3.9.16'
    program bin/micromamba 'echo "micromamba $*"; exit 1'
    program maven/bin/mvn 'echo Apache Maven 3.10.99'
    publish maven
    """)
        .required();
  }

  private Outcome run(String script) {
    String functions =
        """
        program() { mkdir -p "${1%/*}"; printf '#!/bin/sh\\n%s\\n' "$2" >"$1"; chmod +x "$1"; }
        publish() {
          tar -czf "$1.tar.gz" "$1"
          echo "$1 .* $(sha256sum <"$1.tar.gz" | cut -c-64) unused/$1.tar.gz" >tools/toolchain.txt
        }
        """;
    return Commands.run(
        List.of(
            "env",
            "-i",
            "--chdir=" + home,
            "HOME=" + home,
            "XDG_DATA_HOME=" + home.resolve("my data"),
            "PATH=" + home.resolve("bin") + ":/usr/bin:/bin",
            "JAVA_HOME=" + System.getProperty("java.home"),
            "ROOT=" + System.getProperty("tocsin.root"),
            "TOCSIN_MIRROR=" + home.toUri(),
            "bash",
            "-euc",
            functions + script));
  }

  @Test
  void anInstallationIsAnnouncedAndDoneOnce() {
    Outcome first = run(USE_MAVEN);
    Outcome second = run("rm maven.tar.gz; export TOCSIN_NO_INSTALL=1;" + USE_MAVEN);

    assertThat(first.complaints())
        .containsSubsequence("will install it in " + home, "TOCSIN_NO_INSTALL", "downloading");
    assertThat(first.required()).endsWith("3.10.99").isEqualTo(second.required());
    assertThat(second.complaints()).isEmpty();
  }

  @Test
  void aRecentMavenIsUsed() {
    assertThat(run("program bin/mvn 'echo Apache Maven 3.10.1';" + USE_MAVEN).required())
        .endsWith("3.10.1");
    assertThat(home.resolve("my data")).doesNotExist();
  }

  @Test
  void oneVariableTurnsItOff() {
    Outcome outcome = run("export TOCSIN_NO_INSTALL=1;" + USE_MAVEN);

    assertThat(outcome.status()).isOne();
    assertThat(outcome.complaints()).contains("install Maven 3.10 or newer yourself");
    assertThat(home.resolve("my data")).doesNotExist();
  }

  @Test
  void aChangedArchiveIsRefusedAndLeavesNothing() {
    Outcome outcome = run("echo >>maven.tar.gz;" + USE_MAVEN);

    assertThat(outcome.status()).isOne();
    assertThat(outcome.complaints()).contains("does not have the checksum");
    assertThat(home.resolve("my data/tocsin/toolchain").toFile().list()).containsExactly("lock");
  }

  @Test
  void aFailedDownloadTriesCondaAndCanBeRepeated() {
    Outcome outcome = run("rm maven.tar.gz;" + USE_MAVEN);

    assertThat(outcome.status()).isOne();
    assertThat(outcome.complaints())
        .containsSubsequence("micromamba create", "the download failed");
    assertThat(run("publish maven;" + USE_MAVEN).required()).endsWith("3.10.99");
  }

  @Test
  void anInstalledJdkTrustsTheCasOfTheSystem() {
    Outcome outcome =
        run(
            """
            "$JAVA_HOME/bin/jlink" --add-modules jdk.compiler --output jdk
            publish jdk
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=company -keyout ca.key -out ca.pem
            SSL_CERT_FILE=ca.pem tools/install jdk
            .jdks/tocsin/bin/keytool -list -v -cacerts -protected
            """);

    assertThat(outcome.required())
        .startsWith(home + "/.jdks/tocsin\n")
        .contains("CN=company", "CN=ISRG Root X1");
  }
}
