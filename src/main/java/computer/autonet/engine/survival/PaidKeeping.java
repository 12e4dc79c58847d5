package computer.autonet.engine.survival;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.Timer;
import computer.autonet.codec.KindCodec;
import computer.autonet.port.storage.KeptShards;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.agreement.AgreementState;
import computer.autonet.protocol.agreement.AgreementState.Keeper;
import computer.autonet.protocol.agreement.AgreementState.Standing;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.Audit;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.agreement.ShardSample;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.PeriodicTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Earns a node its pay for the shards that it keeps: takes places of agreements, and answers their audits (AGREE-02, AGREE-06). */
public final class PaidKeeping implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PaidKeeping.class);

    private static final Duration LOOK = Duration.ofSeconds(1);

    /** While the committee makes a beacon. */
    private static final long SOON_MILLIS = 2_000;

    /** To see that a beacon is there, and then to read the chunks and to send them. */
    private static final long LEAST_ANSWER_MILLIS = 2 * SOON_MILLIS;

    /** An agreement may be ended, and places become free. */
    private static final long LONGEST_MILLIS = 60_000;

    private static final long ANSWER_SECONDS = 30;

    private static final int MAX_PROOFS = 4_096;

    private final Map<ProcessId, CompletableFuture<Optional<AgreementTerms>>> provedTerms = new LruMap<>(MAX_PROOFS);

    private final NetworkClient network;
    private final SigningKey key;
    private final KeptShards shards;
    private final BooleanSupplier fresh;
    private final ScheduledExecutorService thread;

    // Of that thread alone.
    private final GoodOffers offers;
    private final Map<Hash, Long> lookAgainMillis = new HashMap<>();
    private final Set<Hash> over = new HashSet<>();
    private final Set<String> told = new HashSet<>();

    /** Agreements that hold a bond of this node. Their audits go on when an owner's newer claim no longer names them. */
    private final Set<Hash> bonded = new HashSet<>();

    private boolean bondsLoaded;

    /**
     * Looks repeatedly until it is closed.
     *
     * @param key of the node; its account holds the bonds and gets the pay
     * @param leastPay for a GiB and a day; no place that earns less is taken
     * @param fresh whether what the network says can be relied on now
     */
    public PaidKeeping(
            NetworkClient network, SigningKey key, KeptShards shards, Amount leastPay, BooleanSupplier fresh) {
        this.network = network.live().accept(Risk.ROUND_PHASE);
        this.key = key;
        this.shards = shards;
        this.offers = new GoodOffers(leastPay, LEAST_ANSWER_MILLIS);
        this.fresh = fresh;
        this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-keeping"));
        PeriodicTasks.repeat(
                thread,
                LOOK,
                LOOK,
                this::look,
                e -> LOG.warn("serving storage agreements failed, and is tried again", e));
    }

    void look() {
        if (!fresh.getAsBoolean()) {
            return;
        }
        long now = network.timer().millis();
        Set<Hash> agreements = new HashSet<>(shards.agreements());
        agreements.addAll(bonded);
        for (Hash agreement : agreements) {
            if (over.contains(agreement) || lookAgainMillis.getOrDefault(agreement, 0L) > now) {
                continue;
            }
            try {
                look(agreement, now);
            } catch (RuntimeException e) {
                lookAgainMillis.put(agreement, now + SOON_MILLIS);
                tell(agreement, e);
            }
        }
        if (!bondsLoaded) {
            loadBonds();
        }
    }

    /** Finds the bonds that were locked before this start. */
    private void loadBonds() {
        try {
            await(network.account(key.identity().address())).state().locks().values().stream()
                    .filter(lock -> !lock.released() && lock.holder().kind().equals(AgreementRules.KIND))
                    .forEach(lock -> bonded.add(lock.holder().hash()));
            bondsLoaded = true;
        } catch (RuntimeException e) {
            LOG.debug("cannot read this node's bonds yet", e);
        }
    }

    /** Each reason once: an account without ATN stays so until somebody looks. */
    private void tell(Hash agreement, RuntimeException failure) {
        Throwable cause = Causes.of(failure);
        String reason = cause instanceof RefusedException no
                ? no.code()
                : cause.getClass().getSimpleName();
        if (told.add(agreement + reason)) {
            LOG.info(
                    "nothing is earned for agreement {} now: {}; the account of this node is {}",
                    agreement.brief(),
                    cause.getMessage(),
                    key.identity().address());
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        Timer timer = network.timer();
        return timer.await(timer.within(TimeUnit.SECONDS.toMillis(ANSWER_SECONDS), answer.toCompletableFuture()));
    }

    private void look(Hash agreement, long now) {
        var id = new ProcessId(AgreementRules.KIND, agreement);
        var state = (AgreementState) KindCodec.of(AgreementRules.KIND)
                .stateFromProto(await(network.process(id, 0, 0)).state());
        Standing standing = state.standing().orElse(null);
        if (standing == null) {
            return;
        }
        if (standing.over()) {
            over.add(agreement);
            bonded.remove(agreement);
            offers.forget(agreement);
            return;
        }
        boolean proved = isProved(id, standing.terms());
        boolean again = standing.awaiting() || !proved;
        for (int place = 0; place < standing.terms().places(); place++) {
            try {
                if ((proved || standing.keepers().get(place) != null) && shards.keeps(standing.terms(), place)) {
                    act(id, standing, place, now);
                }
            } catch (RuntimeException e) {
                // A shard that is damaged costs this place alone, and may be made anew in time.
                again = true;
                tell(agreement, e);
            }
        }
        long due = again ? now + SOON_MILLIS : standing.dueMillis();
        lookAgainMillis.put(agreement, Math.min(now + LONGEST_MILLIS, Math.max(now + LOOK.toMillis(), due)));
    }

    /** A bond needs certified terms. This does not wait for them, because audits of other agreements may be due. */
    private boolean isProved(ProcessId id, AgreementTerms shown) {
        if (!network.verifies()) {
            return true;
        }
        var proof = provedTerms.computeIfAbsent(
                id,
                absent -> network.at(Freshness.FIXED)
                        .state(id, AgreementState.class)
                        .thenApply(
                                state -> state.flatMap(AgreementState::standing).map(Standing::terms))
                        .toCompletableFuture());
        try {
            return proof.getNow(Optional.empty()).equals(Optional.of(shown));
        } catch (CompletionException e) {
            provedTerms.remove(id);
            tell(id.hash(), e);
            return false;
        }
    }

    private void act(ProcessId agreement, Standing standing, int place, long now) {
        Keeper keeper = standing.keepers().get(place);
        if (keeper == null && offers.include(agreement.hash(), place, standing)) {
            bonded.add(agreement.hash());
            take(agreement, standing, place, now);
            offers.take(agreement.hash(), place);
        } else if (keeper != null && keeper.identity().equals(key.identity())) {
            offers.take(agreement.hash(), place);
            if (standing.beacon().isPresent() && !keeper.shown()) {
                show(agreement, standing, place);
            }
        }
    }

    private void show(ProcessId agreement, Standing standing, int place) {
        List<ShardSample> samples = new ArrayList<>();
        for (Audit.Place asked :
                Audit.of(standing.terms(), agreement.hash(), standing.beacon().orElseThrow(), place)) {
            KeptBlob blob = standing.terms().blobs().get(asked.blob());
            samples.add(await(shards.sample(blob.manifest(), blob.shardAt(place), asked.chunk())));
        }
        var unused = await(network.submit(key, agreement, new AgreementCommand.Show(place, samples)));
    }

    /** If another node is faster, the account has the bond back. */
    private void take(ProcessId agreement, Standing standing, int place, long now) {
        // The period is not proved, and must not prolong the lock beyond the terms.
        long periods = standing.terms().periods() - Math.max(0, standing.period()) + 3L;
        long until = now + periods * standing.terms().periodMillis();
        ProcessId account =
                await(network.network()).owned(Kind.ACCOUNT, key.identity().address());
        var unused = await(network.submit(
                key,
                account,
                AgreementCommand.Take.bond(agreement, place, standing.terms().bond(), until)));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
