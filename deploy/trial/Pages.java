import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;

/// A webhook that prints a line for each notified alert, with the URL's path, the alert's status,
/// its name and its namespace. Run by `deploy/trial/run`.
///
/// Arguments: the host and the port to listen on.
final class Pages {
    private static final Pattern ALERT =
            Pattern.compile(
                    "\"status\":\"(\\w+)\",\"labels\":\\{\"alertname\":\"(\\w+)\"[^}]*\"namespace\":\"(\\w+)\"");

    public static void main(String[] arguments) throws IOException {
        var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
        HttpServer server = HttpServer.create(address, 0);
        server.createContext(
                "/",
                exchange -> {
                    var alerts = ALERT.matcher(new String(exchange.getRequestBody().readAllBytes()));
                    while (alerts.find()) {
                        System.out.println(
                                String.join(
                                        " ",
                                        exchange.getRequestURI().getPath(),
                                        alerts.group(1),
                                        alerts.group(2),
                                        alerts.group(3)));
                    }
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        server.start();
    }
}
