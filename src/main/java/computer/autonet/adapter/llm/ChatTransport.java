package computer.autonet.adapter.llm;

import computer.autonet.base.Hash;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Posts to one chat endpoint, with bounds on time and size. Retries with backoff, and never before {@code Retry-After}. */
final class ChatTransport {
    private static final int MAX_ANSWER = 1 << 20;
    private static final int ATTEMPTS = 3;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

    /** A judge has votes to reveal meanwhile, so a longer wait is an error instead. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** One wrong header must not silence a judge for good. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(10);

    /** Waits; tests advance a clock instead. */
    interface Sleeper {
        void sleep(long millis) throws InterruptedException;
    }

    record Response(int status, String body) {
        boolean isTransient() {
            return status == 408 || status == 429 || status >= 500;
        }
    }

    /** The default version sends {@code Upgrade: h2c}, and uvicorn, which serves vLLM, then drops the request's body. */
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(10))
            .build();

    private final URI address;
    private final Optional<String> key;
    private final Duration patience;
    private final InstantSource clock;
    private final Sleeper sleeper;
    private volatile long notBeforeMillis;

    ChatTransport(URI base, Optional<String> key, Duration patience, InstantSource clock, Sleeper sleeper) {
        if (base.getHost() == null || !String.valueOf(base.getScheme()).matches("(?i)https?")) {
            throw new JudgeException(
                    Reason.UNREACHABLE, "the endpoint is not an HTTP URL", "write it like http://127.0.0.1:8080/v1");
        }
        if (!key.orElse("").matches("[ -~]*")) {
            throw new JudgeException(
                    Reason.REFUSED, "the endpoint's key is not one line of ASCII", "put only the key into --key-file");
        }
        this.address = URI.create(base.getScheme() + "://" + base.getRawAuthority()
                + base.getRawPath().replaceFirst("(/chat/completions)?/*$", "/chat/completions")
                + (base.getRawQuery() == null ? "" : "?" + base.getRawQuery()));
        this.key = key;
        this.patience = patience;
        this.clock = clock;
        this.sleeper = sleeper;
    }

    /** The address without user and query, which may hold secrets. */
    String name() {
        return address.getScheme() + "://" + address.getRawAuthority().replaceFirst(".*@", "") + address.getRawPath();
    }

    /** Endpoints quote a wrong key in their errors. */
    String withoutKey(String text) {
        return key.filter(secret -> !secret.isEmpty())
                .map(secret -> text.replace(secret, "***"))
                .orElse(text);
    }

    /** The first response that is not transient, or the last one. Every attempt has the same request id. */
    Response post(String body) {
        var request = HttpRequest.newBuilder(address)
                .timeout(patience)
                .header("Content-Type", "application/json")
                .header("X-Request-Id", Hash.digest(body).toHex())
                .POST(HttpRequest.BodyPublishers.ofString(body));
        key.ifPresent(token -> request.header("Authorization", "Bearer " + token));
        for (int attempt = 1; ; attempt++) {
            try {
                pause(attempt);
                HttpResponse<InputStream> received = http.send(request.build(), BodyHandlers.ofInputStream());
                var response = new Response(received.statusCode(), read(received));
                if (response.isTransient()) {
                    long wait = received.headers()
                            .firstValue("Retry-After")
                            .map(this::millis)
                            .orElse(0L);
                    notBeforeMillis = clock.millis() + Math.min(wait, MAX_RETRY_AFTER.toMillis());
                }
                if (!response.isTransient() || attempt == ATTEMPTS) {
                    return response;
                }
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw new JudgeException(
                            Reason.UNREACHABLE,
                            name() + " does not answer (" + IoFailure.reason(e) + ")",
                            "start it, or wait longer");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new JudgeException(Reason.UNREACHABLE, "the request was cancelled", "ask again");
            }
        }
    }

    private void pause(int attempt) throws InterruptedException {
        long wait = Math.max(FIRST_PAUSE.toMillis() * (attempt - 1), notBeforeMillis - clock.millis());
        if (wait > MAX_PAUSE.toMillis()) {
            throw new JudgeException(
                    Reason.REFUSED,
                    name() + " takes no request for another " + wait / 1000 + " s",
                    "wait, or raise your rate limit there");
        }
        if (wait > 0) {
            sleeper.sleep(wait);
        }
    }

    /** The header has seconds or a date (RFC 9110, section 10.2.3). */
    private long millis(String retryAfter) {
        if (retryAfter.matches("[0-9]+(\\.[0-9]+)?")) {
            return Math.round(Double.parseDouble(retryAfter) * 1000);
        }
        try {
            return DateTimeFormatter.RFC_1123_DATE_TIME
                            .parse(retryAfter, Instant::from)
                            .toEpochMilli()
                    - clock.millis();
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    /** The request's own time limit ends with the answer's first bytes. */
    private String read(HttpResponse<InputStream> response) throws IOException, InterruptedException {
        try (InputStream body = response.body()) {
            byte[] content = CompletableFuture.supplyAsync(() -> upToTheLimit(body))
                    .get(patience.toMillis(), TimeUnit.MILLISECONDS);
            if (content.length > MAX_ANSWER) {
                throw new JudgeException(
                        Reason.TOO_LARGE, "the answer has more than " + MAX_ANSWER + " bytes", "use another endpoint");
            }
            return new String(content, StandardCharsets.UTF_8);
        } catch (TimeoutException e) {
            throw new IOException("an incomplete answer after " + patience.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    private static byte[] upToTheLimit(InputStream body) {
        try {
            return body.readNBytes(MAX_ANSWER + 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
