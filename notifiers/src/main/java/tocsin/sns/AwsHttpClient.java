package tocsin.sns;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;

/// Sends the AWS SDK's requests with the receiver's `http_config` and the destination rules.
record AwsHttpClient(HttpSender sender) implements SdkHttpClient {
  private static final Set<String> SET_BY_SENDER = Set.of("host", "content-length", "user-agent");

  /// Converts an SDK request.
  static Request convert(SdkHttpRequest request, byte[] body) {
    Map<String, String> headers = new LinkedHashMap<>();
    request.forEachHeader((name, values) -> headers.put(name, String.join(",", values)));
    headers.keySet().removeIf(name -> SET_BY_SENDER.contains(name.toLowerCase(Locale.ROOT)));
    return new Request(request.method().name(), request.getUri(), body, headers, Duration.ZERO);
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        return execute(request);
      }

      @Override
      public void abort() {
        // The SDK aborts only for its own timeouts, which are not set.
      }
    };
  }

  private HttpExecuteResponse execute(HttpExecuteRequest request) throws IOException {
    try (InputStream body =
        request
            .contentStreamProvider()
            .map(ContentStreamProvider::newStream)
            .orElseGet(InputStream::nullInputStream)) {
      HttpSender.Whole response = sender.whole(convert(request.httpRequest(), body.readAllBytes()));
      return HttpExecuteResponse.builder()
          .response(
              SdkHttpResponse.builder()
                  .statusCode(response.status())
                  .putHeader("Content-Type", response.contentType())
                  .build())
          .responseBody(AbortableInputStream.create(new ByteArrayInputStream(response.body())))
          .build();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  @Override
  public void close() {
    // The network owns the connections.
  }
}
