package computer.autonet.agent;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.AutonetException;
import computer.autonet.api.Progress;
import computer.autonet.api.TrainEstimate;
import computer.autonet.api.TrainOptions;
import computer.autonet.api.TrainResult;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataDigest;
import computer.autonet.port.file.WholeFile;
import computer.autonet.service.train.LowBalanceException;
import computer.autonet.support.Activity;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.ProgressScope;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs an agent's trainings in the background, one at a time because each plans with the whole heap. A training is named by its model's folder. */
public final class AgentTrainings implements AutoCloseable {
    private static final int KEPT_LINES = 12;

    /** Time for a cancelled training to close its journal. */
    private static final Duration STOP_TIME = Duration.ofSeconds(20);

    private final AgentRoot root;
    private @Nullable Running latest;

    public AgentTrainings(AgentRoot root) {
        this.root = root;
    }

    /** Trains, with options that {@code placed} has given their folders. */
    public interface Work {
        TrainResult train(UnaryOperator<TrainOptions> placed, Consumer<Progress> listener)
                throws IOException, InterruptedException;
    }

    /** Identifies a training by the call's arguments, and by the content of the files that they name. */
    public record Order(Hash arguments, Hash inputs) {
        public static Order of(Hash arguments, List<Path> inputs) {
            return new Order(
                    arguments,
                    Hash.digest(inputs.stream()
                            .flatMap(path -> DataDigest.of(path).values().stream())
                            .collect(Collectors.joining(" "))));
        }

        private void requireInputs(String earlier) {
            if (!inputs.toHex().equals(earlier)) {
                throw new UserError(
                        "INPUT_CHANGED",
                        "the data, test set or pretrained model has changed since this training was started",
                        "to train on the new files, choose another out and, with a budget, another request_id");
            }
        }
    }

    /** Starts or continues a training, unless the same one is running or done. */
    public synchronized void start(String name, Order order, Work work) throws IOException {
        Path out = root.resolve(name);
        if (latest != null && !latest.task.isDone()) {
            if (latest.order.arguments().equals(order.arguments())) {
                order.requireInputs(latest.order.inputs().toHex());
                return;
            }
            throw new UserError("BUSY", root.nameOf(latest.out) + " is still training", "wait for it, or stop it");
        }
        Optional<JsonNode> done = saved(out)
                .filter(result -> result.path("arguments")
                        .asText()
                        .equals(order.arguments().toHex()));
        if (done.isPresent()) {
            done.map(result -> result.get("inputs")).map(JsonNode::asText).ifPresent(order::requireInputs);
            return;
        }
        if (Files.exists(orderedFile(order))) {
            order.requireInputs(Files.readString(orderedFile(order)));
        }
        Path unused = root.unused(name);
        Files.deleteIfExists(resultFile(out));
        latest = new Running(out, order, work);
    }

    /**
     * Funds a network's project, and returns its id. It draws from the allowance only after a launch has failed for lack of money, which is
     * checked last, so a refused or existing project draws nothing.
     */
    public String fund(PaidRequest request, Order order, TrainOptions options, Consumer<Progress> listener) {
        TrainEstimate estimate = Autonet.estimate(options, listener);
        try {
            Path ordered = orderedFile(order);
            boolean retry = Files.exists(ordered) || request.hasBegun(AgentPayments.STEP);
            if (!retry && estimate.refusal().isPresent()) {
                throw new UserError("TRAINING_REFUSED", estimate.refusal().get(), "nothing was spent");
            }
            // The balance may pay without a draw, so first save which arguments and inputs the request's id stands for.
            request.forget();
            WholeFile.replacePrivate(
                    ordered, StandardCharsets.UTF_8.encode(order.inputs().toHex()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            return Autonet.submit(options, listener).id();
        } catch (AutonetException e) {
            if (!(e.getCause() instanceof LowBalanceException)) {
                throw e;
            }
        }
        new AgentPayments(request).cover(Amount.parseTokens(estimate.cost().toPlainString()));
        return Autonet.submit(options, listener).id();
    }

    /** Holds the inputs for which these arguments may have paid. */
    private Path orderedFile(Order order) throws IOException {
        return root.state("trainings").resolve(order.arguments().toHex() + ".inputs");
    }

    /** Waits up to this long for the training's end, and returns its result or progress. */
    public JsonNode status(String name, Duration wait) throws IOException, InterruptedException {
        Path out = root.resolve(name);
        Optional<Running> running = find(out);
        if (running.isPresent()) {
            try {
                running.get().await(wait);
            } catch (TimeoutException e) {
                return running.get().progress("running");
            } catch (ExecutionException e) {
                if (running.get().stopped) {
                    return running.get().progress("stopped");
                }
                throw new CompletionException(e.getCause());
            }
        }
        JsonNode done = saved(out)
                .orElseThrow(() -> new UserError(
                        "NO_SUCH_TRAINING",
                        "no training of " + name + " is running or done",
                        "repeat start_training, which continues an interrupted one"));
        ObjectNode status = JSON.createObjectNode().put("state", "done");
        if (!done.has("inputs")) {
            status.put(
                    "note",
                    "an earlier release started this training; if its files have changed since, train with another out");
        }
        if (done.has("warnings")) {
            status.set("warnings", done.get("warnings"));
        }
        return status.set("result", done.get("result"));
    }

    /** Interrupts the training, and returns its status. */
    public JsonNode stop(String name) throws IOException, InterruptedException {
        find(root.resolve(name)).ifPresent(Running::stop);
        return status(name, STOP_TIME);
    }

    private synchronized Optional<Running> find(Path out) {
        return Optional.ofNullable(latest).filter(running -> running.out.equals(out));
    }

    private Optional<JsonNode> saved(Path out) throws IOException {
        Path file = resultFile(out);
        return Files.exists(out) && Files.exists(file)
                ? Optional.of(JSON.readTree(Files.readAllBytes(file)))
                : Optional.empty();
    }

    private Path resultFile(Path out) throws IOException {
        return root.state("trainings").resolve(Hash.digest(root.nameOf(out)).toHex() + ".json");
    }

    @Override
    public synchronized void close() {
        if (latest != null) {
            latest.stop();
            try {
                latest.thread.join(STOP_TIME.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private final class Running {
        final Path out;
        final Order order;
        final FutureTask<Path> task;
        final Thread thread;
        volatile boolean stopped;
        private final Deque<String> lines = new ArrayDeque<>();

        /** Kept apart from the log, so that later rounds cannot push out a report that the owner must answer. */
        private final Deque<String> warnings = new ArrayDeque<>();

        private Progress.Status status = new Progress.Status("starting");

        Running(Path out, Order order, Work work) throws IOException {
            this.out = out;
            this.order = order;
            String name = order.arguments().brief();
            ObjectNode done =
                    JSON.createObjectNode().put("arguments", order.arguments().toHex());
            // Release 0.4 named a journal by the arguments alone, and did not record its inputs.
            if (Files.notExists(root.state("trainings").resolve(name))) {
                name += "-" + order.inputs().brief();
                done.put("inputs", order.inputs().toHex());
            }
            Path journal = root.state("trainings/" + name);
            task = new FutureTask<>(() ->
                    save(done, work.train(options -> options.out(out).dataDir(journal), this::report)));
            thread = DaemonThreads.start("agent-training", task);
        }

        private Path save(ObjectNode done, TrainResult result) throws IOException {
            Path file = resultFile(out);
            withWarnings(done).set("result", JSON.readTree(result.json()));
            WholeFile.replacePrivate(file, ByteBuffer.wrap(JSON.writeValueAsBytes(done)));
            return file;
        }

        /** Reports the activity to the caller's {@link ProgressScope} every second. */
        void await(Duration wait) throws InterruptedException, ExecutionException, TimeoutException {
            for (long second = 0; second < wait.toSeconds() && !task.isDone(); second++) {
                ProgressScope.listener().accept(Activity.of(activity()));
                TimeUnit.SECONDS.timedJoin(thread, 1);
            }
            task.get(wait.toMillisPart(), TimeUnit.MILLISECONDS);
        }

        private synchronized String activity() {
            return status.text();
        }

        void stop() {
            stopped = true;
            thread.interrupt();
        }

        private synchronized void report(Progress event) {
            if (event instanceof Progress.Status current) {
                status = current;
            } else {
                keep(lines, event.text());
            }
            if (event instanceof Progress.Warning warning && !warnings.contains(warning.message())) {
                keep(warnings, warning.message());
            }
        }

        private static void keep(Deque<String> latest, String line) {
            latest.add(line);
            if (latest.size() > KEPT_LINES) {
                latest.remove();
            }
        }

        private synchronized ObjectNode withWarnings(ObjectNode json) {
            return warnings.isEmpty() ? json : json.set("warnings", JSON.valueToTree(warnings));
        }

        synchronized JsonNode progress(String state) {
            ObjectNode progress = JSON.createObjectNode().put("state", state).put("activity", status.text());
            status.timeLeft().ifPresent(left -> progress.put("secondsLeft", left.toSeconds()));
            return withWarnings(progress).set("log", JSON.valueToTree(lines));
        }
    }
}
