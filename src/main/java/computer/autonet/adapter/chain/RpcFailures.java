package computer.autonet.adapter.chain;

import com.fasterxml.jackson.core.JacksonException;
import computer.autonet.port.ChainException;
import computer.autonet.port.ChainException.Reason;
import computer.autonet.support.net.ConnectionProblem;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;
import okhttp3.Interceptor;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Turns the failure of a JSON-RPC call into an error that names its cause, with a remedy that fits. */
public final class RpcFailures {
    static final int TOO_MANY_REQUESTS = 429;
    /** Shorter parts of a URL, such as "v3" or "rpc", are no keys. */
    private static final int MIN_KEY_LENGTH = 6;

    private RpcFailures() {}

    private static final class HttpStatusException extends IOException {
        private static final long serialVersionUID = 1;
        private final int status;
        private final @Nullable String retryAfter;

        HttpStatusException(int status, @Nullable String retryAfter) {
            super("HTTP status " + status);
            this.status = status;
            this.retryAfter = retryAfter;
        }
    }

    /** An interceptor, because web3j keeps the status only in the text of its exception. */
    static Response requireSuccess(Interceptor.Chain call) throws IOException {
        Response response = call.proceed(call.request());
        if (!response.isSuccessful()) {
            response.close();
            throw new HttpStatusException(response.code(), response.header("Retry-After"));
        }
        return response;
    }

    /** The address without user, path and query, where providers put API keys. */
    public static String redacted(URI url) {
        return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }

    /** Text from the endpoint without control characters, and without the parts of its URL that may be a key. */
    static String scrubbed(URI url, String text) {
        String clean = text.replaceAll("\\p{Cc}", " ");
        for (String part :
                (url.getRawUserInfo() + "/" + url.getRawPath() + "/" + url.getRawQuery()).split("[/:&=]", -1)) {
            if (part.length() >= MIN_KEY_LENGTH) {
                clean = clean.replace(part, "***");
            }
        }
        return clean;
    }

    static boolean isRateLimit(IOException failure) {
        return failure instanceof HttpStatusException http && http.status == TOO_MANY_REQUESTS;
    }

    /** Whether the endpoint objects to this very request, with a JSON-RPC error or with HTTP status 400 or 413. */
    static boolean isRefusal(ChainException failure) {
        return failure.reason() == Reason.REQUEST_REFUSED
                || (failure.getCause() instanceof HttpStatusException http
                        && (http.status == 400 || http.status == 413));
    }

    /** Whether a gateway failed or a connection broke, which the next request may not meet. */
    static boolean isTransient(IOException failure) {
        if (failure instanceof HttpStatusException http) {
            return http.status >= 500;
        }
        if (failure instanceof ConnectionProblem problem) {
            return problem.isTemporary();
        }
        return !(failure instanceof JacksonException
                || failure instanceof UnknownHostException
                || failure instanceof SSLException
                || failure instanceof InterruptedIOException
                || failure instanceof ConnectException);
    }

    /** The wait that the endpoint asked for, if it gave one in seconds. */
    static Optional<Duration> retryAfter(IOException failure) {
        return failure instanceof HttpStatusException http
                ? Optional.ofNullable(http.retryAfter)
                        .filter(text -> text.matches("\\d{1,9}"))
                        .map(text -> Duration.ofSeconds(Long.parseLong(text)))
                : Optional.empty();
    }

    static ChainException of(URI url, String method, Exception cause) {
        String at = redacted(url);
        if (cause instanceof HttpStatusException http) {
            return failure(at + " answered " + method + " with " + http.getMessage(), remedy(http.status), cause);
        }
        if (cause instanceof ConnectionProblem found) {
            return failure(at + " cannot be reached: " + found.problem(), found.remedy(), cause);
        }
        if (cause instanceof JacksonException) {
            return failure(
                    at + " answered " + method + " with something other than JSON-RPC",
                    "give the chain's RPC address, not that of a web page or a login",
                    cause);
        }
        if (cause instanceof UnknownHostException) {
            return failure("the host of " + at + " is unknown", "correct its name, or check this machine's DNS", cause);
        }
        if (cause instanceof SSLException) {
            return failure(
                    "no TLS connection to " + at + " could be made",
                    "check that it speaks https and that this machine trusts its certificate",
                    cause);
        }
        if (cause instanceof InterruptedIOException || cause instanceof HttpTimeoutException) {
            return failure(at + " did not answer " + method + " in time", "retry, or use another RPC address", cause);
        }
        return cause instanceof ConnectException
                ? failure(
                        "no chain answers at " + at,
                        "start it (`autonet chain` starts a local one), or correct its address",
                        cause)
                : failure(
                        "the connection to " + at + " broke during " + method,
                        "retry; if it persists, check the port and whether it needs https",
                        cause);
    }

    /** For a response whose result is missing, or is not what the method returns. */
    static ChainException unusable(URI url, String method, @Nullable Exception cause) {
        return failure(
                redacted(url) + " answered " + method + " with a result that is missing, malformed or out of range",
                "check that it is a node of an EVM chain and has finished syncing",
                cause);
    }

    private static String remedy(int status) {
        return switch (status) {
            case 401, 403 -> "check the API key in the RPC address";
            case 402, 429 -> "wait until the provider's rate limit or quota allows more, or use another RPC address";
            default ->
                status >= 500
                        ? "the server or its proxy has failed: retry later, or use another RPC address"
                        : "check the path of the RPC address";
        };
    }

    private static ChainException failure(String cause, String remedy, @Nullable Exception inner) {
        return new ChainException(Reason.UNREACHABLE, cause, remedy, inner);
    }
}
