package tocsin.server.api.alertmanager;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Eight bytes of a JSON text, looked at together. Of each question the answer is the high bit of
/// each byte for which it holds, the first byte lowest; behind the first such byte there may be
/// others for which it does not.
final class EightBytes {
    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private EightBytes() {}

    /// The bytes from a place on; there must be as many.
    static long at(byte[] bytes, int from) {
        return (long) LONGS.get(bytes, from);
    }

    /// Which are this ASCII character?
    static long are(char ascii, long eight) {
        long others = eight ^ (ascii * ONES);
        return (others - ONES) & ~others & HIGH_BITS;
    }

    /// Which are a quote, a backslash or a control character, and cannot stand in a text as they
    /// are?
    static long cannotStand(long eight) {
        return are('"', eight) | are('\\', eight) | ((eight - ' ' * ONES) & ~eight & HIGH_BITS);
    }

    /// Which are no ASCII?
    static long areWide(long eight) {
        return eight & HIGH_BITS;
    }

    /// The place of the first byte for which an answer holds, 0 to 7.
    static int first(long answer) {
        return Long.numberOfTrailingZeros(answer) / Byte.SIZE;
    }
}
