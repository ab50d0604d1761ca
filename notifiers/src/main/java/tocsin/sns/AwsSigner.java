package tocsin.sns;

import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.RedactedException;
import tocsin.http.UnsendableException;
import tocsin.net.WebUrl;

/// Signs requests with the AWS SDK. Creating the first instance loads the SDK.
final class AwsSigner {
  private final String region;
  private final AwsCredentialsProvider credentials;

  AwsSigner(SigV4Settings settings, AwsEnvironment environment, HttpSender sender)
      throws IOException {
    try {
      var chain = new AwsCredentialChain(settings, environment, sender);
      this.region = chain.region();
      this.credentials = chain.provider();
    } catch (RuntimeException e) {
      throw failure(e);
    }
  }

  /// The SNS endpoint of the region.
  String endpoint() {
    return "https://sns."
        + region
        + (region.startsWith("cn-") ? ".amazonaws.com.cn/" : ".amazonaws.com/");
  }

  /// A signed `POST` of a form. Blocks while credentials are fetched.
  Request sign(URI url, byte[] form, Instant now) throws IOException {
    Map<String, String> type =
        Map.of("Content-Type", "application/x-www-form-urlencoded; charset=utf-8");
    return sign(new Request("POST", url, form, type, Duration.ZERO), "sns", now);
  }

  /// A copy of a request with the headers of its signature. Blocks while credentials are fetched.
  Request sign(Request plain, String service, Instant now) throws IOException {
    URI url = plain.url();
    SdkHttpRequest.Builder request =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.fromValue(plain.method()))
            .uri(url)
            // `URI` has no host or port if the name contains an underscore.
            .host(
                WebUrl.host(url).orElseThrow(() -> new UnsendableException("api_url has no host")))
            .port(WebUrl.port(url));
    plain.headers().forEach(request::putHeader);
    try {
      var signed =
          AwsV4HttpSigner.create()
              .sign(signing ->
                  signing
                      .identity(credentials.resolveCredentials())
                      .request(request.build())
                      .payload(ContentStreamProvider.fromByteArray(plain.body()))
                      .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                      .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                      .putProperty(HttpSigner.SIGNING_CLOCK, Clock.fixed(now, ZoneOffset.UTC)));
      return AwsHttpClient.convert(signed.request(), plain.body());
    } catch (RuntimeException e) {
      throw failure(e);
    }
  }

  /// The SDK uses several unchecked types for invalid profiles, failed processes and network
  /// errors.
  private static IOException failure(RuntimeException e) {
    return e.getCause() instanceof UnsendableException denied
        ? denied
        : new RedactedException("cannot get AWS credentials: " + e.getMessage(), e);
  }
}
