package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** nginx with TLS in front of a gateway on loopback. It has the default size limit, and ends a quiet stream after a second. */
public record NginxFront(Process process, int port) implements AutoCloseable {
    private static final String PROGRAM = "/usr/sbin/nginx";

    /** @param folder has {@code tls.crt} and {@code tls.key} */
    public static NginxFront start(Path folder, int gatewayPort) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of(PROGRAM)), "left out: nginx is not installed");
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; error_log nginx.log; events {}
                http {
                  access_log off; client_body_temp_path t; proxy_temp_path t;
                  fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
                  server {
                    listen 127.0.0.1:%1$d ssl http2; ssl_certificate tls.crt; ssl_certificate_key tls.key;
                    location / { grpc_pass grpc://127.0.0.1:%2$d; }
                    location ~ /Watch$ { grpc_pass grpc://127.0.0.1:%2$d; grpc_read_timeout 1s; }
                  }
                }
                """.formatted(port, gatewayPort));
        Process process =
                new ProcessBuilder(PROGRAM, "-p", folder.toString(), "-e", "nginx.log", "-c", "nginx.conf").start();
        while (Files.notExists(folder.resolve("nginx.pid"))) {
            assertThat(process.waitFor(20, TimeUnit.MILLISECONDS))
                    .as("nginx ended; see %s/nginx.log", folder)
                    .isFalse();
        }
        return new NginxFront(process, port);
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
