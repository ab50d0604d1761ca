package tocsin.server.api.events;

/// A valid event that could not be applied now. Its status makes the sender try again.
final class EventRefusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  final int status;

  EventRefusal(int status, String reason) {
    super(reason);
    this.status = status;
  }
}
