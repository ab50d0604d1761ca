package tocsin.slack;

/// What an error of `chat.postMessage`, `chat.update` or an incoming webhook is about, which
/// decides what is tried next.
enum SlackError {
  RATE_LIMITED,
  /// The same request may succeed later.
  TEMPORARY,
  /// No message from this token will be accepted.
  UNAUTHORIZED,
  /// No message to this channel will be accepted.
  CHANNEL,
  /// The message to update or reply to is the obstacle.
  EARLIER_MESSAGE,
  /// A simpler message may be accepted.
  CONTENT,
  /// Any fallback may help.
  UNKNOWN;

  static SlackError of(String name) {
    return switch (name) {
      case "ratelimited", "rate_limited", "message_limit_exceeded" -> RATE_LIMITED;
      case "fatal_error",
          "internal_error",
          "service_unavailable",
          "request_timeout",
          "update_failed",
          "rollup_error",
          "team_added_to_org",
          "org_login_required",
          "external_channel_migrating",
          "migration_in_progress" ->
          TEMPORARY;
      case "invalid_auth",
          "not_authed",
          "account_inactive",
          "token_revoked",
          "token_expired",
          "missing_scope",
          "not_allowed_token_type",
          "no_permission",
          "access_denied",
          "accesslimited",
          "team_access_not_granted",
          "team_not_found",
          "enterprise_is_restricted",
          "ekm_access_denied",
          "two_factor_setup_required",
          "app_access_restricted",
          "invalid_token",
          "no_service",
          "no_service_id",
          "no_active_hooks",
          "no_team",
          "team_disabled" ->
          UNAUTHORIZED;
      case "channel_not_found",
          "duplicate_channel_not_found",
          "user_not_found",
          "not_in_channel",
          "is_archived",
          "channel_is_archived",
          "is_inactive",
          "messages_tab_disabled",
          "restricted_action",
          "restricted_action_read_only_channel",
          "restricted_action_thread_only_channel",
          "action_prohibited",
          "posting_to_channel_denied",
          "posting_to_general_channel_denied" ->
          CHANNEL;
      case "message_not_found",
          "duplicate_message_not_found",
          "cant_update_message",
          "edit_window_closed",
          "block_mismatch",
          "streaming_state_conflict",
          "thread_not_found",
          "invalid_thread_ts",
          "cannot_reply_to_message",
          "cant_broadcast_message",
          "no_dual_broadcast_content_update",
          "restricted_action_thread_locked",
          "restricted_action_non_threadable_channel" ->
          EARLIER_MESSAGE;
      case "invalid_blocks",
          "invalid_blocks_format",
          "msg_blocks_too_long",
          "invalid_attachments",
          "Invalid attachment field, title and value is required", // from Rocket.Chat
          "too_many_attachments",
          "attachment_payload_limit_exceeded",
          "too_many_contact_cards",
          "msg_too_long",
          "no_text",
          "markdown_text_conflict",
          "invalid_payload",
          "invalid_arguments",
          "invalid_arg_name",
          "invalid_array_arg",
          "as_user_not_supported",
          "invalid_metadata_format",
          "invalid_metadata_schema",
          "metadata_too_large",
          "metadata_must_be_sent_from_app",
          "slack_connect_blocked_file_type",
          "slack_connect_canvas_sharing_blocked",
          "slack_connect_file_link_sharing_blocked",
          "slack_connect_lists_sharing_blocked" ->
          CONTENT;
      default -> UNKNOWN;
    };
  }
}
