package tocsin.server.release;

import java.io.IOException;
import java.nio.file.Path;
import tocsin.server.release.DataFixture.Form;

/// One form of the fixtures of a release from 0.4.0 on.
enum Recording {
  DIRECTORY_0_4_0("0.4.0", Form.DIRECTORY),
  BACKUP_0_4_0("0.4.0", Form.BACKUP),
  DIRECTORY_0_5_0("0.5.0", Form.DIRECTORY),
  BACKUP_0_5_0("0.5.0", Form.BACKUP),
  DIRECTORY_0_6_0("0.6.0", Form.DIRECTORY),
  BACKUP_0_6_0("0.6.0", Form.BACKUP),
  DIRECTORY_0_7_0("0.7.0", Form.DIRECTORY),
  BACKUP_0_7_0("0.7.0", Form.BACKUP),
  DIRECTORY_0_8_0("0.8.0", Form.DIRECTORY),
  BACKUP_0_8_0("0.8.0", Form.BACKUP),
  DIRECTORY_0_9_0("0.9.0", Form.DIRECTORY),
  BACKUP_0_9_0("0.9.0", Form.BACKUP);

  private final String release;
  private final Form form;

  Recording(String release, Form form) {
    this.release = release;
    this.form = form;
  }

  /// @param suffix what follows the release in `tools/make-data-fixture`, such as `-lag`
  DataFixture extract(String suffix, Path into) throws IOException {
    return DataFixture.extract(release + suffix, form, into);
  }

  boolean isBackup() {
    return form == Form.BACKUP;
  }

  /// Chooses an expected value that differs between releases. Generators run in real time, so each
  /// run has its own IDs, and its times vary by seconds.
  <T> T byRelease(T of040, T of050, T of060, T of070, T of080, T of090) {
    return switch (this) {
      case DIRECTORY_0_4_0, BACKUP_0_4_0 -> of040;
      case DIRECTORY_0_5_0, BACKUP_0_5_0 -> of050;
      case DIRECTORY_0_6_0, BACKUP_0_6_0 -> of060;
      case DIRECTORY_0_7_0, BACKUP_0_7_0 -> of070;
      case DIRECTORY_0_8_0, BACKUP_0_8_0 -> of080;
      case DIRECTORY_0_9_0, BACKUP_0_9_0 -> of090;
    };
  }
}
