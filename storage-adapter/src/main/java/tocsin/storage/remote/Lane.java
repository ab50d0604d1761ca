package tocsin.storage.remote;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The messages of one shard in one epoch, sent one request at a time. Confined to its loop.
///
/// A target answers 429 for ever to a request above a tenant's burst size. So a request that stays
/// throttled is halved, down to one sample, and the size doubles again after some successes.
final class Lane {
  private static final Duration MIN_BACKOFF = Duration.ofMillis(30);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

  /// Lowering it splits requests that only exceeded a rate; raising it delays those above a burst
  /// size.
  private static final Duration HALVE_AFTER = Duration.ofMillis(900);

  private static final int DOUBLE_AFTER_SUCCESSES = 10;

  private final ArrayDeque<Queued> waiting = new ArrayDeque<>();
  private boolean busy;
  private int alone;
  private Duration pause = MIN_BACKOFF;
  private Duration throttledFor = Duration.ZERO;
  private long maxSamples = Integer.MAX_VALUE;
  private int successes;

  /// The samples of the first message that earlier requests have sent.
  private int sentOfFirst;

  /// Whole messages, or a part of one.
  ///
  /// @param from the index of its first sample in the first message
  record Request(List<Queued> messages, int from, int samples) {
    byte[] body() {
      Queued first = messages.getFirst();
      return samples < first.samples()
          ? WriteMessage.slice(first.message(), from, samples)
          : WriteMessage.joined(messages.stream().map(Queued::message).toList());
    }
  }

  void add(Queued message) {
    waiting.add(message);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /// Whether it has messages and no request in flight.
  boolean isReady() {
    return !busy && !waiting.isEmpty();
  }

  /// The next request: as much of the first message, and as many following ones, as fit.
  Request begin(int requestLimit) {
    busy = true;
    int room = (int) Math.min(requestLimit, maxSamples);
    Queued first = waiting.element();
    if (alone > 0 || sentOfFirst > 0 || first.samples() > room) {
      return new Request(
          List.of(first), sentOfFirst, Math.min(room, first.samples() - sentOfFirst));
    }
    var next = new ArrayList<Queued>();
    int samples = 0;
    for (Queued each : waiting) {
      if (samples + each.samples() > room) {
        break;
      }
      next.add(each);
      samples += each.samples();
    }
    return new Request(next, 0, samples);
  }

  /// Ends a request, and removes and returns the messages that it has finished.
  List<Queued> done(Request request) {
    busy = false;
    resetBackoff();
    if (2L * request.samples() >= maxSamples && ++successes == DOUBLE_AFTER_SUCCESSES) {
      successes = 0;
      maxSamples *= 2;
    }
    sentOfFirst += request.samples();
    if (sentOfFirst < waiting.element().samples()) {
      return List.of();
    }
    sentOfFirst = 0;
    alone = Math.max(0, alone - 1);
    request.messages().forEach(_ -> waiting.remove());
    return request.messages();
  }

  /// Retries a rejected batch one message at a time, so that only the invalid one is dropped.
  void apart(Request request) {
    busy = false;
    alone = request.messages().size();
  }

  /// Limits the next requests to half of this one.
  void halve(Request request) {
    maxSamples = Math.ceilDiv(request.samples(), 2);
    successes = 0;
    resetBackoff();
  }

  private void resetBackoff() {
    pause = MIN_BACKOFF;
    throttledFor = Duration.ZERO;
  }

  /// Backs off before a retry.
  Duration fail(Request request, RemoteWriteResult.Retryable failure) {
    if (failure.throttled() && request.samples() > 1 && throttledFor.compareTo(HALVE_AFTER) >= 0) {
      halve(request);
    }
    Duration wait = failure.asked().compareTo(pause) > 0 ? failure.asked() : pause;
    Duration doubled = pause.multipliedBy(2);
    pause = doubled.compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : doubled;
    throttledFor = failure.throttled() ? throttledFor.plus(wait) : Duration.ZERO;
    return wait;
  }

  /// Ends the backoff.
  void resume() {
    busy = false;
  }
}
