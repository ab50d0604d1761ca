package tocsin.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.stream.Stream;

/// A new P-256 key and its self-signed certificate, which never expires. The JDK has no API that
/// writes certificates, and each run of `keytool` costs a second.
public record SelfSignedKey(X509Certificate certificate, PrivateKey key) {
  private static final int INTEGER = 0x02;
  private static final int BIT_STRING = 0x03;
  private static final int OCTET_STRING = 0x04;
  private static final int UTF8_STRING = 0x0c;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int SEQUENCE = 0x30;
  private static final int SET = 0x31;
  private static final int VERSION = 0xa0;
  private static final int EXTENSIONS = 0xa3;
  private static final int DNS_NAME = 0x82;
  private static final int URI = 0x86;
  private static final int IP_ADDRESS = 0x87;

  private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("06082a8648ce3d040302");
  private static final byte[] COMMON_NAME = HexFormat.of().parseHex("0603550403");
  private static final byte[] SUBJECT_ALT_NAME = HexFormat.of().parseHex("0603551d11");

  /// Generates a key for a common name.
  ///
  /// @param alternativeNames each with its type, as in `dns:localhost`, `ip:::1` or `uri:a://b`
  public static SelfSignedKey generate(String commonName, String... alternativeNames) {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      KeyPair pair = generator.generateKeyPair();
      byte[] content = content(pair, commonName, alternativeNames);
      var signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(pair.getPrivate());
      signature.update(content);
      byte[] encoded =
          der(
              SEQUENCE,
              content,
              der(SEQUENCE, ECDSA_WITH_SHA256),
              der(BIT_STRING, new byte[1], signature.sign()));
      var certificate =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(encoded));
      return new SelfSignedKey((X509Certificate) certificate, pair.getPrivate());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /// The `TBSCertificate` of RFC 5280.
  private static byte[] content(KeyPair pair, String commonName, String... alternativeNames) {
    byte[] name =
        der(SEQUENCE, der(SET, der(SEQUENCE, COMMON_NAME, text(UTF8_STRING, commonName))));
    byte[] names =
        der(
            SEQUENCE,
            Stream.of(alternativeNames).map(SelfSignedKey::generalName).toArray(byte[][]::new));
    return der(
        SEQUENCE,
        der(VERSION, der(INTEGER, new byte[] {2})),
        der(INTEGER, new BigInteger(63, new SecureRandom()).toByteArray()),
        der(SEQUENCE, ECDSA_WITH_SHA256),
        name,
        der(SEQUENCE, text(UTC_TIME, "000101000000Z"), text(GENERALIZED_TIME, "99991231235959Z")),
        name,
        pair.getPublic().getEncoded(),
        der(EXTENSIONS, der(SEQUENCE, der(SEQUENCE, SUBJECT_ALT_NAME, der(OCTET_STRING, names)))));
  }

  private static byte[] generalName(String name) {
    String[] parts = name.split(":", 2);
    return switch (parts[0]) {
      case "dns" -> text(DNS_NAME, parts[1]);
      case "uri" -> text(URI, parts[1]);
      case "ip" -> der(IP_ADDRESS, InetAddress.ofLiteral(parts[1]).getAddress());
      default -> throw new IllegalArgumentException("unknown type of name: " + name);
    };
  }

  private static byte[] text(int tag, String text) {
    return der(tag, text.getBytes(UTF_8));
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Stream.of(parts).mapToInt(part -> part.length).sum();
    var out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Stream.of(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
