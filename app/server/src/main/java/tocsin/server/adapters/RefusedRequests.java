package tocsin.server.adapters;

import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import tocsin.history.RejectionRecorder;
import tocsin.labels.Labels;
import tocsin.reason.Reason;

/// Records the requests with alerts or samples that the HTTP server refuses as a whole, for example
/// for wrong credentials. Nothing of their content is kept.
public final class RefusedRequests extends Handler.Wrapper {
  private static final Set<Integer> STATUSES = Set.of(401, 403, 408, 413, 415, 429, 503);

  private final Map<String, Reason> byPath;
  private final RejectionRecorder recorder;
  private final BiConsumer<String, String> refusedAlerts;

  /// @param prefix the route prefix
  /// @param refusedAlerts gets the address and the status of each refused post of alerts
  public RefusedRequests(
      String prefix, RejectionRecorder recorder, BiConsumer<String, String> refusedAlerts) {
    this.refusedAlerts = refusedAlerts;
    this.recorder = recorder;
    byPath =
        Map.of(
            prefix + "/api/v2/alerts", Reason.ALERTS_REFUSED,
            prefix + "/api/v1/write", Reason.WRITE_REFUSED,
            prefix + "/api/v1/otlp/v1/metrics", Reason.WRITE_REFUSED);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    Reason reason = byPath.get(String.valueOf(Request.getPathInContext(request)));
    if (reason != null && request.getMethod().equals("POST")) {
      Request.addCompletionListener(request, _ -> record(reason, request, response.getStatus()));
    }
    return super.handle(request, response, callback);
  }

  private void record(Reason reason, Request request, int status) {
    if (!STATUSES.contains(status)) {
      return;
    }
    String address = Request.getRemoteAddr(request);
    String text = status + " (" + HttpStatus.getMessage(status) + ")";
    recorder.add(reason, Labels.EMPTY, "a request from " + address + " got status " + text);
    if (reason == Reason.ALERTS_REFUSED) {
      refusedAlerts.accept(address, text);
    }
  }
}
