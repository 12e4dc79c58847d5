package computer.autonet.service.cloud;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import computer.autonet.adapter.workload.WorkloadResponse;
import computer.autonet.adapter.workload.WorkloadSettings;
import computer.autonet.adapter.workload.WorkloadSupervisor;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.identity.IdDirectory;
import computer.autonet.port.file.IoFailure;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Decides who gets an answer from one replica, or its log (CLOUD-13). */
public record ReplicaRoute(
        CloudClient cloud,
        Identity provider,
        ProcessId deployment,
        ProcessId circle,
        WorkloadSettings settings,
        WorkloadSupervisor workload,
        Semaphore slots) {
    /** Requests in flight; each can hold two bodies in memory. */
    public static final int SLOTS = 32;

    /** Answers with the number of requests served so far. */
    public static final String HEALTH = "/.autonet/health";

    public static final String LOG = "/.autonet/log";

    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final List<String> FORWARDED = List.of("Content-Type", "Accept", "Authorization");
    private static final Pattern HEADER_VALUE = Pattern.compile("[ -~]{1,8000}");

    WorkloadResponse answer(HttpExchange exchange, String target) throws IOException, InterruptedException {
        try {
            return switch (target) {
                case HEALTH ->
                    WorkloadResponse.text(
                            workload.isReady() ? 200 : 503,
                            Long.toString(workload.usage().requests()));
                case LOG -> log(exchange);
                default -> admit(exchange, target);
            };
        } catch (RefusedException e) {
            return error(403, String.valueOf(e.getMessage()));
        } catch (UnreachableException | CompletionException e) {
            return error(
                    503, "UNAVAILABLE: the caller cannot be checked while the network is unreachable; retry later");
        }
    }

    private WorkloadResponse log(HttpExchange exchange) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(LogToken.HEADER))
                .flatMap(token -> LogToken.signer(token, deployment, provider, cloud.nowMillis()))
                .filter(signer -> cloud.circle(circle).members().containsKey(signer))
                .map(member -> WorkloadResponse.text(200, workload.log()))
                .orElseGet(
                        () -> error(403, "NOT_A_MEMBER: only the circle's members read logs; run cloud logs as one"));
    }

    private WorkloadResponse admit(HttpExchange exchange, String target) throws IOException, InterruptedException {
        if (!slots.tryAcquire()) {
            return error(503, "BUSY: the replica has " + SLOTS + " requests in flight; retry, or try another");
        }
        try {
            return forward(exchange, target);
        } finally {
            slots.release();
        }
    }

    private WorkloadResponse forward(HttpExchange exchange, String target) throws IOException, InterruptedException {
        Map<String, String> headers = new TreeMap<>();
        if (!settings.callers().isEmpty()) {
            headers.put("Autonet-Caller", caller((HttpsExchange) exchange));
        }
        if (!METHODS.contains(exchange.getRequestMethod())) {
            return error(501, "METHOD_UNKNOWN: the method is not supported; use a standard one");
        }
        FORWARDED.forEach(name -> header(exchange, name).ifPresent(value -> headers.put(name, value)));
        byte[] body = exchange.getRequestBody().readNBytes(WorkloadResponse.MAX_BODY_BYTES + 1);
        if (body.length > WorkloadResponse.MAX_BODY_BYTES) {
            return error(413, "TOO_LARGE: the body is larger than 4 MiB; split the request");
        }
        try {
            return workload.request(exchange.getRequestMethod(), target, headers, body);
        } catch (IOException e) {
            return error(
                    workload.isReady() ? 502 : 503, "UNAVAILABLE: " + IoFailure.reason(e) + "; try another replica");
        }
    }

    /** Runs for every request, so that a revocation also reaches open connections. */
    private String caller(HttpsExchange exchange) {
        try {
            var leaf = (X509Certificate) exchange.getSSLSession().getPeerCertificates()[0];
            String id =
                    new IdDirectory(cloud.network()).verify(List.of(leaf)).id().toString();
            if (!settings.lists(id)) {
                throw new RefusedException("NOT_LISTED", id + " is not a listed caller", "ask the circle to list it");
            }
            return id;
        } catch (SSLPeerUnverifiedException e) {
            throw new RefusedException(
                    "ID_MISSING",
                    "this deployment answers only listed Auto IDs",
                    "use the client certificate from id export");
        }
    }

    private static Optional<String> header(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).filter(HEADER_VALUE.asMatchPredicate());
    }

    private static WorkloadResponse error(int status, String message) {
        return WorkloadResponse.text(status, message + "\n");
    }
}
