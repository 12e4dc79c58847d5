package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.inference.ReferenceSpeed;
import computer.autonet.port.training.Trainer;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.PeriodicTasks;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Parse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The part of {@code --auto} that sells computation and judges its disputes, each on its own thread. */
public final class AutoMarkets implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** Long enough for the JIT compiler to finish the kernels. */
    private static final Duration TIMING = Duration.ofSeconds(2);

    /** A node that does not answer must not hold up a stop. */
    private static final long LEAVE_SECONDS = 10;

    /** When a machine's keys are jurors. */
    public enum JuryService {
        /** From its start and across restarts, so that a network's first request can be judged. For a node. */
        STANDING,

        /** From its first job until it stops. For a worker. */
        ON_DEMAND
    }

    private final SellerPolicy policy;
    private final JuryService service;
    private final Console console;
    private final NetworkClient client;
    private final ModelLoader loader;
    private final ModelPool models;
    private final AutoSeller seller;
    private final AutoJury jury;
    private final SalesReporter sales;
    private final Map<String, String> troubles = new HashMap<>();
    private final ExecutorService requests = Executors.newCachedThreadPool(DaemonThreads.named("autonet-request"));
    private final ScheduledExecutorService timer =
            Executors.newScheduledThreadPool(3, DaemonThreads.named("autonet-market"));

    public AutoMarkets(
            AutoJoiner joiner,
            ProjectWork work,
            SellerPolicy policy,
            JuryService service,
            Trainer trainer,
            ModelLoader loader,
            Console console) {
        this.policy = policy;
        this.service = service;
        this.console = console;
        MachineStakes stakes = joiner.stakesAt(policy.court());
        this.loader = loader;
        client = stakes.client();
        models = new ModelPool(
                new MarketModelLoader(trainer, loader).orCpu(),
                Runtime.getRuntime().maxMemory(),
                requests);
        seller = new AutoSeller(client, stakes, policy, models, requests, console);
        sales = new SalesReporter(client, stakes.seller().identity().address(), console);
        joiner.scanRarelyWhile(seller::isBusy);
        jury = new AutoJury(
                client,
                policy.court(),
                stakes,
                work,
                (key, limit) -> List.of(
                        models.examiner(client.at(Freshness.FIXED), key, limit),
                        new RoundAuditor(client.at(Freshness.FIXED), trainer, key).examiner(limit)),
                seller::stop,
                console);
    }

    /** Empty without a court (SELL-01). */
    public static Optional<SellerPolicy> policy(Optional<ProcessId> court, String minPrice) {
        if (minPrice.equals(SellerPolicy.AUTO_PRICE)) {
            return court.map(id -> new SellerPolicy(id, Optional.empty()));
        }
        Amount price = Parse.amount(minPrice);
        if (price.isZero() || !Amount.ofTokens(1_000_000).covers(price)) {
            throw new UserError(
                    "AMOUNT_INVALID", "--min-price is " + minPrice, "give more than 0 and at most 1000000 ATN");
        }
        return court.map(id -> new SellerPolicy(id, Optional.of(price)));
    }

    /** Keeps markets from using the memory of the judges' model. */
    public void leaveRoomFor(long bytes) {
        models.leaveRoomFor(bytes);
    }

    public void start() {
        console.say(
                "sells",
                "looking for funded markets of " + policy.court().brief() + ", from " + policy.minPrice()
                        + " ATN per unit",
                event -> event.with("court", policy.court()).with("price", policy.minPrice()));
        PeriodicTasks.repeat(
                timer,
                Duration.ZERO,
                PAUSE,
                () -> jury.turn(service == JuryService.STANDING || seller.sawJob()),
                failure -> report("juror", failure));
        PeriodicTasks.repeat(timer, Duration.ZERO, PAUSE, seller::turn, failure -> report("seller", failure));
        if (service == JuryService.ON_DEMAND) {
            PeriodicTasks.repeat(
                    timer,
                    Duration.ZERO,
                    PAUSE,
                    () -> sales.turn(seller.sawJob(), seller.isBusy()),
                    failure -> report("report of sales", failure));
            var unused = CompletableFuture.supplyAsync(() -> ReferenceSpeed.rowsPerSecond(loader, TIMING), requests)
                    .thenAcceptBoth(
                            client.law(),
                            (speed, law) -> HourlyPay.of(speed, policy, law).print(console))
                    .exceptionally(failure -> {
                        report("estimate", failure);
                        return null;
                    });
        }
    }

    /** Leaves the markets, and a worker also the court, so that stopping costs nothing. */
    public void leave() {
        Runnable resign = service == JuryService.ON_DEMAND ? jury::resign : () -> {};
        try {
            CompletableFuture.allOf(CompletableFuture.runAsync(this::leaveMarkets), CompletableFuture.runAsync(resign))
                    .orTimeout(LEAVE_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            say(
                    "seller",
                    "a stake may still be locked; see account show, and start again or run market close and court resign");
        }
    }

    private void leaveMarkets() {
        seller.leaveAll();
        if (service == JuryService.ON_DEMAND) {
            sales.finish();
        }
    }

    private void report(String who, Throwable failure) {
        // The joiner reports an outage and its end for the whole machine.
        if (!TroubleLog.isOutage(failure)) {
            say(who, String.valueOf(Causes.of(failure).getMessage()));
        }
    }

    private synchronized void say(String who, String what) {
        if (!what.equals(troubles.put(who, what))) {
            console.say(
                    "trouble",
                    who + ": " + what,
                    event -> event.with("who", who).with("what", what));
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        jury.close();
        seller.close();
        requests.shutdownNow();
    }
}
