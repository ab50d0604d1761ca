package tocsin.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `deploy/trial/cluster` in a mount namespace, where plain files stand in for the kernel's
/// settings. A fake `micromamba` changes them as the kubelet would, and ends the start.
@Tag("namespaces")
class TrialClusterTest {
  private static final String SCRIPT =
      """
      mount -t tmpfs none /proc/sys
      mount -t tmpfs none /run
      mkdir /proc/sys/vm /proc/sys/kernel
      settings="/proc/sys/vm/overcommit_memory /proc/sys/kernel/panic /proc/sys/kernel/panic_on_oops"
      echo 0 | tee $settings >/dev/null
      printf '#!/bin/sh\\necho 1 | tee %s >/dev/null\\nexit 1\\n' "$settings" >micromamba
      chmod +x micromamba
      export PATH=$PWD:$PATH TOCSIN_TRIAL=$PWD/trial
      "$0" up || "$0" up || echo started: $(cat $settings)
      "$0" down
      echo stopped: $(cat $settings) $(ls /run)
      """;

  @Test
  void downRestoresTheKernelSettingsFromBeforeTheFirstUp(@TempDir Path folder) throws Exception {
    String cluster = System.getProperty("tocsin.root") + "/deploy/trial/cluster";
    Process process =
        new ProcessBuilder("unshare", "--mount", "bash", "-ec", SCRIPT, cluster)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo("started: 1 1 1\nstopped: 0 0 0\n");
  }
}
