import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds the system's CA certificates to the JDK that runs this, as a distribution does for its own
/// JDK. Without them, Maven could download nothing through a company's proxy.
final class TrustSystemCas {
    private TrustSystemCas() {}

    public static void main(String[] arguments) throws Exception {
        Optional<Path> bundle =
                Stream.of(
                                System.getenv().getOrDefault("SSL_CERT_FILE", ""),
                                "/etc/ssl/certs/ca-certificates.crt",
                                "/etc/pki/tls/certs/ca-bundle.crt",
                                "/etc/ssl/ca-bundle.pem")
                        .map(Path::of)
                        .filter(Files::isRegularFile)
                        .findFirst();
        if (bundle.isEmpty()) {
            return;
        }
        Path file = Path.of(System.getProperty("java.home"), "lib/security/cacerts");
        // Java reads this store without a password, so it must not be encrypted.
        System.setProperty("keystore.pkcs12.certProtectionAlgorithm", "NONE");
        KeyStore store = KeyStore.getInstance(file.toFile(), (char[]) null);
        try (InputStream in = Files.newInputStream(bundle.get())) {
            for (Certificate each :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                if (store.getCertificateAlias(each) == null) {
                    store.setCertificateEntry("system-" + store.size(), each);
                }
            }
        } catch (CertificateException e) {
            System.err.println(
                    "tocsin: the JDK keeps its own CAs, because "
                            + bundle.get()
                            + " is invalid: "
                            + e.getMessage());
            return;
        }
        Path draft = file.resolveSibling("cacerts.new");
        try (OutputStream out = Files.newOutputStream(draft)) {
            store.store(out, "changeit".toCharArray());
        }
        Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
