package computer.autonet.agent;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.Progress;
import computer.autonet.api.TrainEstimate;
import computer.autonet.api.TrainOptions;
import computer.autonet.api.TrainResult;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.port.file.WholeFile;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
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

    /** Starts or continues a training, unless the same one is running or done. */
    public synchronized void start(String name, Hash arguments, Work work) throws IOException {
        Path out = root.resolve(name);
        if (latest != null && !latest.task.isDone()) {
            if (latest.arguments.equals(arguments)) {
                return;
            }
            throw new UserError("BUSY", root.nameOf(latest.out) + " is still training", "wait for it, or stop it");
        }
        if (Files.exists(out)
                && saved(out)
                        .filter(done -> done.path("arguments").asText().equals(arguments.toHex()))
                        .isPresent()) {
            return;
        }
        Path unused = root.unused(name);
        Files.deleteIfExists(resultFile(out));
        latest = new Running(out, arguments, work);
    }

    /** Funds a network's project from the allowance, and returns its id. The estimate comes first, so that a refused job draws nothing. */
    public static String fund(PaidRequest request, TrainOptions options, Consumer<Progress> listener) {
        TrainEstimate estimate = Autonet.estimate(options, listener);
        boolean retry = request.hasBegun(AgentPayments.STEP);
        if (!retry && estimate.refusal().isPresent()) {
            throw new UserError("TRAINING_REFUSED", estimate.refusal().get(), "nothing was spent");
        }
        var payments = new AgentPayments(request);
        Amount drawn = payments.draw(Amount.parseTokens(estimate.cost().toPlainString()));
        if (!retry) {
            payments.awaitBalance(drawn);
        }
        return Autonet.submit(options, listener).id();
    }

    /** Waits up to this long for the training's end, and returns its result or progress. */
    public JsonNode status(String name, Duration wait) throws IOException, InterruptedException {
        Path out = root.resolve(name);
        Optional<Running> running = find(out);
        if (running.isPresent()) {
            try {
                running.get().task.get(wait.toMillis(), TimeUnit.MILLISECONDS);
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
        return JSON.createObjectNode().put("state", "done").set("result", done.get("result"));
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
        return Files.exists(file) ? Optional.of(JSON.readTree(Files.readAllBytes(file))) : Optional.empty();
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
        final Hash arguments;
        final FutureTask<Path> task;
        final Thread thread;
        volatile boolean stopped;
        private final Deque<String> lines = new ArrayDeque<>();
        private Progress.Status status = new Progress.Status("starting");

        Running(Path out, Hash arguments, Work work) throws IOException {
            this.out = out;
            this.arguments = arguments;
            Path journal = root.state("trainings/" + arguments.brief());
            task = new FutureTask<>(
                    () -> save(work.train(options -> options.out(out).dataDir(journal), this::report)));
            thread = DaemonThreads.start("agent-training", task);
        }

        private Path save(TrainResult result) throws IOException {
            Path file = resultFile(out);
            JsonNode done = JSON.createObjectNode()
                    .put("arguments", arguments.toHex())
                    .set("result", JSON.readTree(result.json()));
            WholeFile.replacePrivate(file, ByteBuffer.wrap(JSON.writeValueAsBytes(done)));
            return file;
        }

        void stop() {
            stopped = true;
            thread.interrupt();
        }

        private synchronized void report(Progress event) {
            if (event instanceof Progress.Status current) {
                status = current;
            } else {
                lines.add(event.text());
                if (lines.size() > KEPT_LINES) {
                    lines.remove();
                }
            }
        }

        synchronized JsonNode progress(String state) {
            ObjectNode progress = JSON.createObjectNode().put("state", state).put("activity", status.text());
            status.timeLeft().ifPresent(left -> progress.put("secondsLeft", left.toSeconds()));
            return progress.set("log", JSON.valueToTree(lines));
        }
    }
}
