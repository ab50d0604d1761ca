package tocsin.email;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.http.Destinations;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import javax.net.SocketFactory;

/// Creates the sockets of one attempt, so that a timeout can close them from another thread.
final class PlainSockets extends SocketFactory {
    private static final Logger LOG = LoggerFactory.getLogger(PlainSockets.class);

    private final Destinations destinations;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

    PlainSockets(Destinations destinations) {
        this.destinations = destinations;
    }

    /// Applies the destination rules before connecting.
    private static final class Checked extends Socket {
        private final Destinations destinations;

        private Checked(Destinations destinations) {
            this.destinations = destinations;
        }

        @Override
        public void connect(SocketAddress to, int timeout) throws IOException {
            if (to instanceof InetSocketAddress address && address.getAddress() != null) {
                destinations.check(address.getAddress());
            }
            super.connect(to, timeout);
        }
    }

    @Override
    public Socket createSocket() {
        var socket = new Checked(destinations);
        sockets.add(socket);
        return socket;
    }

    /// Changes the read timeout.
    void waitFor(Duration timeout) throws IOException {
        for (Socket each : sockets) {
            each.setSoTimeout((int) timeout.toMillis());
        }
    }

    void close() {
        sockets.forEach(PlainSockets::close);
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("err", e).log("Closing an SMTP socket failed");
        }
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw onlyUnconnected();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort) {
        throw onlyUnconnected();
    }

    @Override
    public Socket createSocket(InetAddress to, int port) {
        throw onlyUnconnected();
    }

    @Override
    public Socket createSocket(InetAddress to, int port, InetAddress from, int fromPort) {
        throw onlyUnconnected();
    }

    private static UnsupportedOperationException onlyUnconnected() {
        return new UnsupportedOperationException("only unconnected sockets are supported");
    }
}
