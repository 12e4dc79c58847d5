package computer.autonet.adapter.llm;

import computer.autonet.base.Hash;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.net.ConnectionProblem;
import computer.autonet.support.net.Egress;
import computer.autonet.support.net.EgressHttp;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import okhttp3.Call;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;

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

    private final OkHttpClient http;
    private final URI address;
    private final Optional<String> key;
    private final Duration patience;
    private final InstantSource clock;
    private final Sleeper sleeper;
    private volatile long notBeforeMillis;

    ChatTransport(
            URI base, Optional<String> key, Duration patience, Egress egress, InstantSource clock, Sleeper sleeper) {
        if (base.getHost() == null || HttpUrl.get(base) == null) {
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
        this.http = new EgressHttp(egress)
                .builder()
                .protocols(List.of(Protocol.HTTP_1_1))
                .followRedirects(false)
                .connectTimeout(Duration.ofSeconds(10))
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .build();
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
        var request = new Request.Builder()
                .url(address.toString())
                .header("Content-Type", "application/json")
                .header("X-Request-Id", Hash.digest(body).toHex())
                .post(RequestBody.create(body.getBytes(StandardCharsets.UTF_8)));
        key.ifPresent(token -> request.header("Authorization", "Bearer " + token));
        for (int attempt = 1; ; attempt++) {
            try {
                pause(attempt);
                Response response = await(http.newCall(request.build()));
                if (!response.isTransient() || attempt == ATTEMPTS) {
                    return response;
                }
            } catch (ConnectionProblem e) {
                if (attempt == ATTEMPTS || !e.isTemporary()) {
                    throw new JudgeException(
                            Reason.UNREACHABLE, name() + " cannot be reached: " + e.problem(), e.remedy());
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

    /** Runs the call on another thread, because a socket ignores interrupts. */
    private Response await(Call call) throws IOException, InterruptedException {
        var response = new FutureTask<>(() -> execute(call));
        DaemonThreads.start("autonet-chat", response);
        try {
            return response.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("timed out after " + patience.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof JudgeException refused) {
                throw refused;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } finally {
            if (!response.isDone()) {
                call.cancel();
            }
        }
    }

    private Response execute(Call call) throws IOException {
        try (var received = call.execute()) {
            byte[] content =
                    Objects.requireNonNull(received.body()).byteStream().readNBytes(MAX_ANSWER + 1);
            if (content.length > MAX_ANSWER) {
                throw new JudgeException(
                        Reason.TOO_LARGE, "the answer has more than " + MAX_ANSWER + " bytes", "use another endpoint");
            }
            var response = new Response(received.code(), new String(content, StandardCharsets.UTF_8));
            if (response.isTransient()) {
                long wait = millis(Objects.requireNonNullElse(received.header("Retry-After"), "0"));
                notBeforeMillis = clock.millis() + Math.min(wait, MAX_RETRY_AFTER.toMillis());
            }
            return response;
        }
    }
}
