package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;
import tocsin.version.Version;

/// Packages the current jars, installs them in a sandbox without the checkout, a JDK or Maven, and
/// runs them as an ordinary user.
@Tag("namespaces")
@Jvms(2)
class PackagesIT {
  private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));
  private static final String SANDBOX = ROOT + "/deploy/linux/test-sandbox";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String JVM = "TOCSIN_JAVA_OPTS=-XX:TieredStopAtLevel=1 ";

  @TempDir static Path folder;

  /// The sandbox needs a file system that is not itself an overlay, as a container's is.
  @BeforeAll
  static void build() {
    run("mount", "-t", "tmpfs", "tmpfs", folder.toString());
    run("env", "TOCSIN_NO_BUILD=1", ROOT + "/tools/package", folder.toString());
    shell("mkdir 'my tocsin'; tar -xf tocsin-*.tar.gz --strip-components=1 -C 'my tocsin'");
  }

  @AfterAll
  static void unmount() {
    run("umount", "--lazy", folder.toString());
  }

  @Test
  void checksumsAndNoticesCoverTheContents() {
    assertThat(shell("sha256sum -c SHA256SUMS").lines()).hasSize(3);
    List<String> purls =
        Http.parse(shell("cat *.cdx.json")).path("components").findValuesAsText("purl");
    assertThat(purls)
        .anyMatch(purl -> purl.contains("codemirror-promql"))
        .anyMatch(purl -> purl.contains("openjdk"))
        .filteredOn(purl -> purl.startsWith("pkg:maven"))
        .hasSameSizeAs(shell("ls 'my tocsin/lib'").lines().toList());
    assertThat(shell("cd 'my tocsin'; cat NOTICE THIRD-PARTY-NOTICES"))
        .contains("The Prometheus Authors", "Eclipse Public License", "@codemirror/view");
  }

  @Test
  void theTarballRunsWithoutAWritableHome() {
    String tocsin = as("nobody") + "'my tocsin/tocsin'";
    assertThat(shell("command -v java || echo none")).isEqualTo("none");
    assertThat(shell(tocsin + " --version"))
        .containsPattern("version " + Version.TOCSIN + " .*revision: [0-9a-f]{40}");
    assertDemoNotifies(tocsin);
    assertServes(
        tocsin
            + " '--config.file=my tocsin/etc/tocsin/alertmanager.yml'"
            + " --cluster.listen-address=");
  }

  /// Like the packages up to 0.6.0, the earlier one has its flags in a conffile.
  @Test
  void anUpgradeKeepsTheFlagsAndWarnsOfAnAlertmanagerOnTheSamePort() {
    upgraded(
        """
        mkdir -p old/DEBIAN old/etc/default
        echo 'ARGS="--storage.path=/old"' >old/etc/default/tocsin
        echo /etc/default/tocsin >old/DEBIAN/conffiles
        dpkg-deb --field ../*.deb | sed 's/^Version:.*/Version: 0.6.0/' >old/DEBIAN/control
        dpkg-deb --build old old.deb
        dpkg -i old.deb
        rm -f /etc/systemd/system/*.wants/prometheus-alertmanager.service
        printf '%s\\n' '[Service]' 'ExecStart=/bin/true' '[Install]' 'WantedBy=multi-user.target' \\
          >/etc/systemd/system/alertmanager.service
        systemctl enable alertmanager
        """);
    assertThat(upgraded("dpkg -i ../*.deb"))
        .contains("uses port 9093", "systemctl disable --now alertmanager");
    assertThat(upgraded("cat /etc/default/tocsin")).isEqualTo("ARGS=\"--storage.path=/old\"");

    String modes = "stat -c '%a %U:%G' /etc/tocsin/*.yml | sort -u";
    assertThat(upgraded(modes)).isEqualTo("640 root:tocsin");

    String configure = "; /var/lib/dpkg/info/tocsin.postinst configure 0.6.0";
    assertThat(upgraded("echo 'ARGS=--web.listen-address=:9193' >/etc/default/tocsin" + configure))
        .as("in shadow mode on another port")
        .isEmpty();
    assertThat(
            upgraded(
                "sed -i 's/true/& --web.listen-address 0.0.0.0:9193/'"
                    + " /etc/systemd/system/alertmanager.service"
                    + configure))
        .contains("uses port 9193");
    upgraded("systemctl disable alertmanager");
    assertThat(upgraded("true" + configure)).isEmpty();

    upgraded("dpkg --purge tocsin; test ! -e /etc/default/tocsin; dpkg -i ../*.deb");
    assertThat(upgraded(modes)).isEqualTo("640 root:tocsin");
    assertThat(upgraded(". /etc/default/tocsin; echo $ARGS"))
        .contains("--storage.path=/var/lib/tocsin ")
        .doesNotContain("--web.cors.origin");
  }

  /// Runs alone, because the start-up cache gets only the CPU time that others leave.
  @Test
  @Tag("soak")
  @ResourceLock(Resources.GLOBAL)
  void theDebianPackageInstallsRunsAndKeepsItsData() {
    shell("dpkg -i *.deb; echo '# edited' >>/etc/default/tocsin; dpkg -i *.deb");
    assertThat(shell("cat /etc/default/tocsin")).endsWith("# edited");
    assertThat(
            shell(
                """
                . /usr/share/bash-completion/completions/tocsin
                COMP_WORDS=(tocsin silence ex) COMP_CWORD=2
                _tocsin tocsin ex silence
                echo "${COMPREPLY[@]}"
                """))
        .isEqualTo("expire");

    String service = shell("sed -n s/^ExecStart=//p /usr/lib/systemd/system/tocsin.service");
    String user = as("tocsin") + "HOME=/var/tmp ";

    // The first command leaves the cache to a process in the background.
    String cache = "ls /var/tmp/.cache/tocsin/*/*.aot";
    shell(
        "("
            + user
            + "tocsin check rules </dev/null); for _ in $(seq 240); do "
            + cache
            + " && break; sleep 1; done");
    assertThat(shell(cache).lines()).hasSize(1);
    assertServes(". /etc/default/tocsin; " + user + service);
    assertDemoNotifies(user + "tocsin");

    shell("dpkg --purge tocsin; test ! -e /usr/lib/tocsin; test ! -e /etc/tocsin");
    assertThat(shell("ls /var/lib/tocsin")).contains("state");
  }

  private static void assertDemoNotifies(String tocsin) {
    assertResponds(tocsin + " demo", "/api/tocsin/v1/inbox", "firing");
  }

  private static void assertServes(String command) {
    assertResponds(command, "/query", "editor.js");
  }

  private static void assertResponds(String command, String path, String expected) {
    String address = "127.0.0.1:" + FreePort.find();
    URI url = URI.create("http://" + address + path);
    try (var process =
        new Daemon(
            "tocsin",
            folder.resolve("log"),
            sandbox(command + " --web.listen-address=" + address))) {
      process.start();
      Waiting.until(
          path + " contains " + expected,
          TIMEOUT,
          () -> !process.isAlive() || Http.get(url).body().contains(expected));
      assertThat(process.isAlive()).as(process.output()).isTrue();
      run("kill", Long.toString(process.pid()));
      process.awaitEnd();
      assertThat(process.output()).doesNotContain("[error]", "Exception");
    }
  }

  private static String as(String user) {
    return "exec setpriv --reuid=%1$s --regid=$(id -g %1$s) --clear-groups env ".formatted(user)
        + JVM;
  }

  private static List<String> sandbox(String script) {
    return List.of(SANDBOX, folder.toString(), script);
  }

  private static String shell(String script) {
    return Commands.run(sandbox(script)).required();
  }

  /// Runs a script in a sandbox of its own, and returns both its streams.
  private static String upgraded(String script) {
    Path own = folder.resolve("upgrade");
    run("mkdir", "-p", own.toString());
    return Commands.run(List.of(SANDBOX, own.toString(), "exec 2>&1; " + script)).required();
  }

  private static void run(String... command) {
    Commands.run(List.of(command)).required();
  }
}
