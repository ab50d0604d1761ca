package tocsin.jepsen.proxy;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Waiting;

/// A real nginx or HAProxy with low connection limits. Its TLS port speaks HTTP/2, and leads to a
/// receiver and a storage. Its plain port leads to Tocsin.
final class ReverseProxy implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final String NGINX =
      """
      daemon off;
      pid $FOLDER/nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path $FOLDER/body;
        proxy_temp_path $FOLDER/proxy;
        fastcgi_temp_path $FOLDER/fastcgi;
        scgi_temp_path $FOLDER/scgi;
        uwsgi_temp_path $FOLDER/uwsgi;
        proxy_request_buffering off;
        proxy_max_temp_file_size 0;
        keepalive_requests 10;
        http2_max_concurrent_streams 4;
        server {
          listen $ADDRESS:$TLS_PORT ssl http2;
          ssl_certificate $PEM;
          ssl_certificate_key $PEM;
          location /hook { proxy_pass http://$RECEIVER; }
          location / { proxy_pass http://$STORAGE; }
        }
        server {
          listen $ADDRESS:$PLAIN_PORT;
          location / { proxy_pass http://$TOCSIN; }
        }
      }
      """;

  private static final String HAPROXY =
      """
      global
        maxconn 500
        tune.h2.max-concurrent-streams 4
      defaults
        mode http
        timeout connect 10s
        timeout client 1m
        timeout server 1m
      frontend outgoing
        bind $ADDRESS:$TLS_PORT ssl crt $PEM alpn h2,http/1.1
        use_backend receiver if { path /hook }
        default_backend storage
      backend receiver
        server receiver $RECEIVER maxconn 8
      backend storage
        server storage $STORAGE maxconn 8
      listen incoming
        bind $ADDRESS:$PLAIN_PORT
        server tocsin $TOCSIN maxconn 8
      """;

  private final Kind kind;
  private final Daemon daemon;

  enum Kind {
    NGINX,
    HAPROXY
  }

  /// Ports to listen on, and the backends as `host:port`.
  ///
  /// @param pem the certificate and its key
  record Routes(
      int tlsPort, int plainPort, Path pem, String receiver, String storage, String tocsin) {}

  /// Starts a proxy on a loopback address.
  ReverseProxy(Kind kind, String address, Routes routes, Path parent) throws IOException {
    this.kind = kind;
    Path folder = Files.createDirectory(parent.resolve(address));
    String config =
        Files.writeString(
                folder.resolve("proxy.conf"),
                (kind == Kind.NGINX ? NGINX : HAPROXY)
                    .replace("$FOLDER", folder.toString())
                    .replace("$ADDRESS", address)
                    .replace("$TLS_PORT", "" + routes.tlsPort())
                    .replace("$PLAIN_PORT", "" + routes.plainPort())
                    .replace("$PEM", routes.pem().toString())
                    .replace("$RECEIVER", routes.receiver())
                    .replace("$STORAGE", routes.storage())
                    .replace("$TOCSIN", routes.tocsin()))
            .toString();
    List<String> command =
        switch (kind) {
          case NGINX -> List.of(program("nginx"), "-e", "stderr", "-c", config);
          case HAPROXY -> List.of(program("haproxy"), "-W", "-f", config);
        };
    daemon = new Daemon(kind.name(), folder.resolve("proxy.log"), command);
    daemon.start();
    try {
      Waiting.until(
          kind + " listens",
          TIMEOUT,
          () -> {
            new Socket(address, routes.plainPort()).close();
            return !workers().isEmpty();
          });
    } catch (AssertionError e) {
      close();
      throw new AssertionError(daemon.tail(), e);
    }
  }

  /// Only root has `/usr/sbin` on its path.
  private static String program(String name) {
    Path system = Path.of("/usr/sbin", name);
    return (Files.isExecutable(system) ? system : Commands.require(name)).toString();
  }

  private Set<ProcessHandle> workers() {
    return ProcessHandle.of(daemon.pid()).stream()
        .flatMap(ProcessHandle::children)
        .collect(Collectors.toSet());
  }

  /// Replaces the workers gracefully, and waits for the new one.
  void reload() {
    Set<ProcessHandle> before = workers();
    Waiting.until(
        kind + " has a new worker",
        TIMEOUT,
        () -> {
          // HAProxy ignores the signal while it finishes the previous reload.
          daemon.signal(kind == Kind.NGINX ? "HUP" : "USR2");
          Waiting.pause(Duration.ofMillis(300));
          return !before.containsAll(workers());
        });
  }

  /// Stops the workers. Their connections stay open and silent.
  void freeze() {
    workers().forEach(worker -> Commands.run(List.of("kill", "-STOP", "" + worker.pid())));
  }

  @Override
  public void close() {
    Set<ProcessHandle> workers = workers();
    daemon.killHard();
    workers.forEach(ProcessHandle::destroyForcibly);
  }
}
