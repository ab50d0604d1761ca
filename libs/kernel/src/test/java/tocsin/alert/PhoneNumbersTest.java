package tocsin.alert;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PhoneNumbersTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "+15550102345",
        "+1 (555) 010-2345",
        "+1.555.010.2345",
        "555.010.2345",
        "1.555.010.2345",
        "06.12.34.56.78",
        "(555) 010-2345",
        "020 7946 0958",
        "15550102345",
        "%2B15550102345",
        "+1555010XXXX"
      })
  void aPhoneNumberIsHidden(String number) {
    assertThat(PhoneNumbers.hide("400 at 2027-01-04: " + number + " is not valid."))
        .isEqualTo("400 at 2027-01-04: <number> is not valid.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "the token expired on 2026-12-31",
        "retry after 2027-01-04 18:30:00",
        "at 2027-01-04T18:30:00.123456789+01:00",
        "valid until 31.12.2026.",
        "request 1234567890 failed",
        "{\"request_id\":\"8812345678\"}",
        "Request-ID: 20270104-123456",
        "trace 12345678-1234-4321-8765-123456789012",
        "connect to 192.168.100.200:443 timed out",
        "status 503, 3 attempts"
      })
  void datesAddressesAndRequestNumbersStay(String error) {
    assertThat(PhoneNumbers.hide(error)).isEqualTo(error);
  }
}
