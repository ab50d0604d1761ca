package tocsin.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads secret and PEM files as editors and shells save them.
final class CredentialFiles {
    private CredentialFiles() {}

    /// Reads a file without its byte order mark. The mark can select UTF-16, which Windows
    /// PowerShell writes by default.
    ///
    /// @param onInvalid what to do with bytes that are not valid in the file's encoding
    static String read(Path file, int maxBytes, CodingErrorAction onInvalid) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(maxBytes + 1);
        }
        if (bytes.length > maxBytes) {
            throw new IOException(file + " has more than " + maxBytes + " bytes");
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int mark = bytes.length < 2 ? 0 : buffer.getChar(0);
        Charset charset =
                mark == 0xfeff || mark == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        try {
            String text =
                    charset.newDecoder().onMalformedInput(onInvalid).decode(buffer).toString();
            return text.startsWith("\ufeff") ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new IOException(file + " is not valid " + charset + " text", e);
        }
    }
}
