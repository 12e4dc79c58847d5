package computer.autonet.ml.hub;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.support.ProgressMeter;
import computer.autonet.support.net.ConnectionProblem;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The download of one file, which survives temporary failures and continues where it was cut off (DATA-11). It tries as often and
 * waits as long as {@code huggingface_hub} does.
 */
final class HubDownload {
    private static final int MAX_RETRIES = 5;
    private static final long MAX_BACKOFF_SECONDS = 8;
    /** The longest wait that is obeyed in full: the window of the Hub's rate limits. */
    private static final long MAX_WAIT_SECONDS = 300;

    private static final Set<Integer> TEMPORARY = Set.of(408, 429, 500, 502, 503, 504);
    private static final Pattern QUOTA_RESET = Pattern.compile(";\\s*t\\s*=\\s*(\\d{1,9})");
    private static final Pattern QUOTA_LEFT = Pattern.compile(";\\s*r\\s*=\\s*[1-9]");
    private static final Pattern CONTENT_RANGE = Pattern.compile("bytes (\\d{1,18})-\\d+/(\\d{1,18})");

    /** Starts the version of a file that has neither a commit nor an ETag: another command cannot tell whether it has changed. */
    private static final String UNNAMED = "unnamed";

    /** A file of a model, and its largest accepted size. */
    record Request(HubName model, String file, long limit) {
        String name() {
            return file + " of " + model;
        }
    }

    /** A failure of the connection or the server, as opposed to one of the disk. */
    private static final class TransferFailure extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean temporary;
        private final long waitSeconds;

        TransferFailure(String problem, boolean temporary, long waitSeconds) {
            super(problem);
            this.temporary = temporary;
            this.waitSeconds = waitSeconds;
        }

        TransferFailure(String problem) {
            this(problem, true, 0);
        }
    }

    private final HubClient client;
    private final HubCache cache;
    private final Request request;
    private final Path partial;
    private final Consumer<String> progress;

    HubDownload(HubClient client, HubCache cache, Request request, Consumer<String> progress) throws IOException {
        this.client = client;
        this.cache = cache;
        this.request = request;
        this.partial = cache.partial(request.file());
        this.progress = progress;
    }

    /** The whole content in a temporary file; empty if the model has no such file. Only the disk causes an {@link IOException}. */
    Optional<Path> run(Consumer<Duration> pause) throws IOException {
        if (cache.partialVersion(request.file()).startsWith(UNNAMED)) {
            Files.deleteIfExists(partial);
        }
        long furthest = received();
        int retries = 0;
        while (true) {
            try {
                return attempt() ? Optional.of(partial) : Optional.empty();
            } catch (TransferFailure failure) {
                if (received() > furthest) {
                    furthest = received();
                    retries = 0;
                }
                String problem = failed(String.valueOf(failure.getMessage()));
                if (!failure.temporary || retries == MAX_RETRIES) {
                    throw new DataException(
                            Reason.DOWNLOAD_FAILED,
                            problem,
                            "try again, set HTTPS_PROXY, set HF_ENDPOINT to a mirror, or name a folder that holds the model");
                }
                long seconds = Math.max(failure.waitSeconds, Math.min(MAX_BACKOFF_SECONDS, 1L << retries++));
                progress.accept(problem + "; trying again in " + seconds + " s");
                pause.accept(Duration.ofSeconds(seconds));
            }
        }
    }

    private String failed(String why) {
        return request.name() + " could not be downloaded from " + client.route() + " (" + why + ")";
    }

    private long received() throws IOException {
        return Files.exists(partial) ? Files.size(partial) : 0;
    }

    private boolean attempt() throws IOException, TransferFailure {
        long from = received();
        Optional<String> pinned = cache.commit();
        try (HubClient.Answer answer = ask(pinned, from)) {
            if (pinned.isEmpty() && answer.commit().isPresent()) {
                cache.pin(answer.commit().get());
            }
            requireAnswerOfHub(answer);
            if (answer.status() == 404 && !answer.header("X-Error-Code").equals("RevisionNotFound")) {
                return false;
            }
            if (answer.status() == 416) {
                throw restart();
            }
            requireSuccess(answer, pinned.isPresent());
            save(answer, from);
            return true;
        }
    }

    private HubClient.Answer ask(Optional<String> commit, long from) throws TransferFailure {
        try {
            return client.get(
                    new HubName(request.model().repository(), commit.or(request.model()::revision)),
                    request.file(),
                    from);
        } catch (ConnectionProblem e) {
            if (e.isTemporary() && client.wasReached()) {
                throw new TransferFailure(e.problem());
            }
            throw new DataException(Reason.DOWNLOAD_FAILED, failed(e.problem()), e.remedy(), e);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Without a network, the first request fails at once. */
    private TransferFailure failure(IOException e) {
        boolean dropped = e.getCause() instanceof EOFException
                || (e instanceof SocketException
                        && !(e instanceof ConnectException || e instanceof NoRouteToHostException)
                        && !String.valueOf(e.getMessage()).contains("unreachable"));
        return new TransferFailure(
                e instanceof UnknownHostException ? "unknown host" : String.valueOf(e.getMessage()),
                !(e instanceof ProtocolException) && (client.wasReached() || dropped),
                0);
    }

    /**
     * The Hub redirects large files to other hosts, whose refusal says nothing about the model. But a mirror may redirect to the Hub,
     * which names its errors, or to a plain file server without knowing whether that has the file.
     */
    private void requireAnswerOfHub(HubClient.Answer answer) {
        int status = answer.status();
        if (client.wasRedirected()
                && answer.header("X-Error-Code").isEmpty()
                && (status == 401
                        || status == 403
                        || (status == 404 && answer.commit().isPresent()))) {
            throw new DataException(
                    Reason.DOWNLOAD_FAILED,
                    failed("HTTP " + status) + ", to which " + client.origin() + " redirects",
                    "allow that host in your firewall or proxy, set HF_ENDPOINT to a mirror, or name a folder that holds the model");
        }
    }

    /** The Hub answers 401 for a repository that does not exist, as it does for a private one. */
    private void requireSuccess(HubClient.Answer answer, boolean pinned) throws TransferFailure {
        int status = answer.status();
        if (status == 404 && !pinned) {
            throw new DataException(
                    Reason.MODEL_NOT_FOUND,
                    request.model().repository() + " has no revision "
                            + request.model().revision().orElse("main") + " at " + client.origin(),
                    "after the name and @, give one of its commits, branches or tags, or refs/pr/N");
        }
        if (status == 401 || status == 403 || status == 404) {
            throw new DataException(
                    Reason.MODEL_NOT_FOUND,
                    client.origin() + " does not serve " + request.name() + " (HTTP " + status + ")",
                    status == 404
                            ? "the cached commit is gone, so delete " + cache.folder()
                            : "check the name; for a private or gated model, accept its terms on the Hub, and log in with"
                                    + " hf auth login or set HF_TOKEN");
        }
        if (status != 200 && status != 206) {
            throw new TransferFailure("HTTP " + status, TEMPORARY.contains(status), waitSeconds(answer));
        }
    }

    /** The Hub sends {@code RateLimit: "resolvers";r=REMAINING;t=SECONDS} with every response, so it counts only with status 429. */
    private static long waitSeconds(HubClient.Answer answer) {
        String after = answer.header("Retry-After");
        long seconds = after.matches("\\d{1,9}") ? Long.parseLong(after) : 0;
        String[] quotas = answer.header("RateLimit").split(",", -1);
        for (String quota : quotas) {
            Matcher reset = QUOTA_RESET.matcher(quota);
            boolean spent = quotas.length == 1 || !QUOTA_LEFT.matcher(quota).find();
            if (answer.status() == 429 && spent && reset.find()) {
                seconds = Math.max(seconds, Long.parseLong(reset.group(1)));
            }
        }
        return Math.min(MAX_WAIT_SECONDS, seconds);
    }

    private TransferFailure restart() throws IOException {
        Files.deleteIfExists(partial);
        return new TransferFailure("the rest does not fit the part that was downloaded before");
    }

    /** A server may ignore the range and send the whole file. */
    private void save(HubClient.Answer answer, long from) throws IOException, TransferFailure {
        if (answer.status() == 200) {
            long total = answer.length();
            ModelHub.checkSize(request.name(), total, request.limit());
            Files.deleteIfExists(partial);
            cache.setPartialVersion(request.file(), version(answer, total));
            progress.accept("downloading " + request.name() + " from " + client.origin());
            append(answer, 0, total);
            return;
        }
        Matcher range = CONTENT_RANGE.matcher(answer.header("Content-Range"));
        if (!range.matches() || Long.parseLong(range.group(1)) != from) {
            throw restart();
        }
        long total = Long.parseLong(range.group(2));
        String known = cache.partialVersion(request.file());
        if (!known.equals(version(answer, total)) && !known.equals(version(answer, -1))) {
            throw restart();
        }
        progress.accept("continuing the download of " + request.name() + " at " + (from >> 20) + " MiB");
        append(answer, from, total);
    }

    /** @param total negative if unknown */
    private String version(HubClient.Answer answer, long total) throws IOException {
        String tag = answer.header("ETag");
        return cache.commit().orElse(tag.startsWith("\"") ? tag : UNNAMED) + " " + total;
    }

    private void append(HubClient.Answer answer, long from, long total) throws IOException, TransferFailure {
        long size = from;
        byte[] buffer = new byte[1 << 16];
        try (OutputStream out = Files.newOutputStream(partial, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                var meter = ProgressMeter.start("downloading " + request.file(), total, ProgressMeter.BYTES)) {
            meter.skip(from);
            for (int count = read(answer, buffer); count >= 0; count = read(answer, buffer)) {
                size += count;
                if (size > request.limit()) {
                    Files.delete(partial);
                    ModelHub.checkSize(request.name(), size, request.limit());
                }
                out.write(buffer, 0, count);
                meter.advance(count);
            }
        }
        if (size < total) {
            throw new TransferFailure("the connection closed after " + size + " of " + total + " bytes");
        }
    }

    private int read(HubClient.Answer answer, byte[] buffer) throws TransferFailure {
        try {
            return Cancellation.await(() -> answer.read(buffer));
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
