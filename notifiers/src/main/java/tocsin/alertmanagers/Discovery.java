package tocsin.alertmanagers;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tocsin.http.HttpSettings;
import tocsin.labels.Labels;

/// A service discovery configuration for Alertmanagers.
public sealed interface Discovery {
  /// The refresh interval; zero to resolve only once.
  Duration refresh();

  /// Where it looks, without secrets. It is the same on members with the same configuration.
  default String source() {
    return switch (this) {
      case Static fixed -> fixed.groups().toString();
      case Dns dns -> dns.toString();
      case Files files -> files.globs().toString();
      case Http http -> http.url().getHost() + ":" + http.url().getPort();
    };
  }

  /// Addresses with labels in common.
  record TargetGroup(List<String> targets, Labels labels) {
    /// Copies the addresses.
    public TargetGroup {
      targets = List.copyOf(targets);
    }
  }

  /// `static_configs`.
  record Static(List<TargetGroup> groups) implements Discovery {
    /// Copies the groups.
    public Static {
      groups = List.copyOf(groups);
    }

    @Override
    public Duration refresh() {
      return Duration.ZERO;
    }
  }

  /// `dns_sd_configs`.
  ///
  /// @param port used with A and AAAA records
  record Dns(List<String> names, Kind kind, int port, Duration refresh) implements Discovery {
    /// Copies the names.
    public Dns {
      names = List.copyOf(names);
    }

    /// The DNS record type.
    public enum Kind {
      /// Services, with their ports.
      SRV,
      /// IPv4 addresses.
      A,
      /// IPv6 addresses.
      AAAA
    }
  }

  /// `file_sd_configs`.
  ///
  /// @param folder the base of relative globs
  record Files(Path folder, List<String> globs, Duration refresh) implements Discovery {
    /// Copies the globs.
    public Files {
      globs = List.copyOf(globs);
    }
  }

  /// `http_sd_configs`.
  record Http(URI url, Duration refresh, HttpSettings http) implements Discovery {}
}
