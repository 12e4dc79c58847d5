package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.court.TrialProofs;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.trial.CourtTerms;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A machine's keys as jurors of one court: their stakes, and the validators that a draw needs. Its methods block. */
final class JurorKeys implements AutoCloseable {
    /** For renewals of stakes, which no entry announces. */
    static final long RECHECK_MILLIS = 10 * 60_000;

    /** After a turn that failed. */
    static final long RETRY_MILLIS = 10_000;

    private static final long ENLIST_PAUSE_MILLIS = 60_000;

    private final NetworkClient client;
    private final ProcessId court;
    private final MachineStakes stakes;
    private final ProjectWork work;
    private final Console console;
    private final AtomicBoolean changed = new AtomicBoolean();
    private volatile @Nullable ResumingWatch watch;
    private volatile boolean stopped;
    private long nextEnlistMillis;
    private long preparedTrial;
    private String said = "";

    JurorKeys(NetworkClient client, ProcessId court, MachineStakes stakes, ProjectWork work, Console console) {
        this.client = client;
        this.court = court;
        this.stakes = stakes;
        this.work = work;
        this.console = console;
    }

    /** Listens to the court's log from its present end, unless it does already. */
    void watch() {
        if (watch == null) {
            long next = await(client.process(court, 0, 1)).nextSlot();
            watch = new ResumingWatch(client, court, next, entry -> changed.set(true), why -> changed.set(true));
        }
    }

    /** Whether the log has grown since the last call. */
    boolean takeChange() {
        return changed.getAndSet(false);
    }

    long nextEnlistMillis() {
        return nextEnlistMillis;
    }

    /**
     * Returns whether a key is not a juror yet.
     *
     * @param how completes "to judge"
     */
    boolean enlistMissing(CourtState.Founded state, long now, String how) {
        List<SigningKey> missing = stakes.keys().stream()
                .filter(key -> !state.jurors().containsKey(key.identity()))
                .toList();
        if (!missing.isEmpty() && now >= nextEnlistMillis) {
            nextEnlistMillis = now + ENLIST_PAUSE_MILLIS;
            TrialProofs.lackOfTime(client, state.terms()).ifPresent(refusal -> {
                throw refusal;
            });
            Amount locked =
                    missing.stream().map(key -> enlist(key, state.terms())).reduce(Amount.ZERO, Amount::plus);
            say(
                    locked.isZero()
                            ? "--max-stake or the balance leaves no juror's stake beside the stake for training"
                            : "locked " + locked.brief() + " ATN to judge " + how + "; a trial risks "
                                    + state.terms().bond().brief() + " ATN");
        }
        return !missing.isEmpty();
    }

    /** Returns the key's stake, which may be on its way already. */
    private Amount enlist(SigningKey key, CourtTerms terms) {
        Hash address = key.identity().address();
        AccountState account = await(client.account(address)).state();
        NetworkInfo network = await(client.network());
        Consumer<Amount> locking = stake -> await(client.submit(
                key,
                network.owned(Kind.ACCOUNT, address),
                CourtCommand.lock(
                        court,
                        CourtCommand.Enlist.PURPOSE,
                        stake,
                        network.nowMillis(),
                        new CourtCommand.Enlist(terms.judge()))));
        return account.locks().values().stream()
                .filter(lock -> lock.holder().equals(court) && lock.purpose().equals(CourtCommand.Enlist.PURPOSE))
                .map(lock -> lock.amount())
                .findFirst()
                .or(() -> stakes.jurorStakes(key, account.balance(), terms.bond()).stream()
                        .filter(stake -> !stopped && stakes.ifGranted(court, key, stake, () -> locking.accept(stake)))
                        .findFirst())
                .orElse(Amount.ZERO);
    }

    /** A panel is drawn by a beacon, and a network that has never trained has no validators to make one. */
    void prepareDraw(CourtState.Founded state) {
        if (state.convened().isEmpty() || state.convened().lastKey() == preparedTrial) {
            return;
        }
        ProcessId committee = ProcessId.committee(await(client.network()).id());
        Set<Identity> validators =
                new HashSet<>(await(client.committee()).state().members().keySet());
        for (SigningKey key : stakes.validators(committee)) {
            work.seatValidator(key, committee);
            validators.add(key.identity());
        }
        long least = await(client.law()).get(Parameter.BEACON_MEMBERS);
        if (validators.size() < least) {
            say("a trial waits until the network has " + least
                    + " validators; a node with --auto and --court supplies them");
        }
        preparedTrial = state.convened().lastKey();
    }

    /** Any thread may call this. */
    void resign(CourtState.Founded state) {
        for (SigningKey key : stakes.keys()) {
            if (state.jurors().containsKey(key.identity()) && !state.resigned().containsKey(key.identity())) {
                await(client.submit(key, court, new CourtCommand.Resign()));
                say("resigned; the stake returns after its trials");
            }
        }
    }

    /** Prints a line, unless it is the previous one. */
    synchronized void say(String text) {
        if (!text.equals(said)) {
            said = text;
            console.say(
                    "court",
                    court.brief() + ": " + text,
                    event -> event.with("court", court).with("what", text));
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }

    boolean isClosed() {
        return stopped;
    }

    /** No key enlists afterwards. */
    @Override
    public void close() {
        stopped = true;
        Optional.ofNullable(watch).ifPresent(ResumingWatch::close);
    }
}
