package tocsin.email;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.net.IDN;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.integration.Cut;

/// A parsed RFC 5322 address list. One invalid entry does not invalidate the others.
///
/// @param mailboxes the valid addresses, including the members of groups
/// @param errors a message for each invalid entry
record AddressList(List<Mailbox> mailboxes, List<String> errors) {
  private static final int MAX_ADDRESS_LENGTH = 254;

  /// Domains may contain underscores, as host names in Compose files and on Windows do.
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(\"(?:[^\"\\\\]|\\\\.)+\"|[^\\s\"@<>(),;:\\[\\]\\\\]+)@(\\[[\\w:.]+]|[^\\s\"@<>(),;:\\[\\]\\\\]+)");

  /// An address and its display name, which can be empty.
  record Mailbox(String name, String address) {
    /// Whether the address can only be used with the SMTPUTF8 extension.
    boolean needsUtf8() {
      return address.chars().anyMatch(c -> c > '~');
    }

    String domain() {
      return address.substring(address.lastIndexOf('@') + 1);
    }

    String toHeader() {
      return name.isBlank() ? address : HeaderText.phrase(name) + " <" + address + ">";
    }
  }

  static AddressList parse(String text) {
    var mailboxes = new ArrayList<Mailbox>();
    var errors = new ArrayList<String>();
    for (String entry : split(text)) {
      try {
        mailboxes.add(mailbox(entry));
      } catch (AddressException | IllegalArgumentException e) {
        errors.add("invalid address \"" + Cut.toOneLine(entry) + "\": " + e.getMessage());
      }
    }
    return new AddressList(mailboxes, errors);
  }

  /// Splits at commas and semicolons outside quotes, comments and brackets, and removes group
  /// names.
  private static List<String> split(String text) {
    var entries = new ArrayList<String>();
    int start = 0;
    int depth = 0;
    boolean quoted = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\\') {
        i++;
      } else if (quoted || c == '"') {
        quoted ^= c == '"';
      } else if ("(<[".indexOf(c) >= 0) {
        depth++;
      } else if (")>]".indexOf(c) >= 0) {
        depth = Math.max(0, depth - 1);
      } else if (depth == 0 && (c == ',' || c == ';')) {
        entries.add(text.substring(start, i));
        start = i + 1;
      } else if (depth == 0 && c == ':' && text.indexOf('@', start, i) < 0) {
        start = i + 1;
      }
    }
    entries.add(text.substring(start));
    return entries.stream().map(String::strip).filter(entry -> !entry.isEmpty()).toList();
  }

  private static Mailbox mailbox(String entry) throws AddressException {
    String unfolded = entry.replaceAll("\r?\n[ \t]|\t", " ");
    if (unfolded.chars().anyMatch(Character::isISOControl)) {
      throw new AddressException("it contains a line feed or another control character");
    }
    InternetAddress[] parsed = InternetAddress.parseHeader(unfolded, false);
    String address = parsed.length == 1 ? String.valueOf(parsed[0].getAddress()) : "";
    Matcher parts = ADDRESS.matcher(address);
    if (address.length() > MAX_ADDRESS_LENGTH || !parts.matches()) {
      throw new AddressException("expected name@domain");
    }
    return new Mailbox(
        Objects.requireNonNullElse(parsed[0].getPersonal(), ""),
        parts.group(1) + "@" + asciiDomain(parts.group(2)));
  }

  /// Java implements IDNA 2003, which maps a few characters, such as the German sharp s, to a
  /// different domain. Such a domain stays in UTF-8.
  private static String asciiDomain(String domain) {
    return domain.matches(".*[ßς\\u200c\\u200d].*")
        ? domain
        : IDN.toASCII(domain, IDN.ALLOW_UNASSIGNED);
  }
}
