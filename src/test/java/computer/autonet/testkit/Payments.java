package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.AuditReport;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportedLogs;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Receipt;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Small payments, one after the other, with the receipts of those that were acknowledged, to be found in the log later. */
public final class Payments {
    private static final Amount AMOUNT = Amount.parseTokens("0.001");
    private static final long PAUSE_MILLIS = 150;

    /** Each to somebody else, so that many processes have traffic all the time. */
    private static final int PAYEES = 64;

    private final NetworkClient client;
    private final SigningKey payer;
    private final ProcessId account;
    private final List<Receipt> acknowledged = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<Void> ended;
    private volatile long pauseMillis;
    private final List<Answer> answers = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger failed = new AtomicInteger();
    private volatile boolean busy = true;

    public Payments(NetworkClient client, SigningKey payer) {
        this(client, payer, PAUSE_MILLIS);
    }

    /** @param pauseMillis between an answer and the next payment */
    public Payments(NetworkClient client, SigningKey payer, long pauseMillis) {
        this.pauseMillis = pauseMillis;
        this.client = client;
        this.payer = payer;
        this.account = ProcessId.owned(
                Kind.ACCOUNT,
                Local.await(client.network(), 60).id(),
                payer.identity().address());
        this.ended = pay().toCompletableFuture();
    }

    /** When one was acknowledged, and how long after it was sent first. */
    private record Answer(long atNanos, long tookNanos) {}

    private static Hash payee(int number) {
        return Hash.digest("payee " + number % PAYEES);
    }

    private static AccountCommand payment(int number) {
        return new AccountCommand.Transfer(payee(number), AMOUNT);
    }

    /** A question to the account of each payee. */
    public static List<CompletionStage<?>> payees(NetworkClient client) {
        List<CompletionStage<?>> answers = new ArrayList<>();
        for (int number = 0; number < PAYEES; number++) {
            answers.add(client.account(payee(number)));
        }
        return answers;
    }

    private CompletionStage<Void> pay() {
        if (!busy) {
            return CompletableFuture.completedFuture(null);
        }
        long asked = System.nanoTime();
        return client.submit(payer, account, payment(acknowledged.size()))
                .thenAccept(receipt -> {
                    long now = System.nanoTime();
                    answers.add(new Answer(now, now - asked));
                    acknowledge(receipt);
                })
                .exceptionally(unanswered -> {
                    failed.incrementAndGet();
                    return null;
                })
                .thenComposeAsync(done -> pay(), CompletableFuture.delayedExecutor(pauseMillis, TimeUnit.MILLISECONDS));
    }

    /** The time within which 99 of 100 were acknowledged, of those that were since then, as {@link System#nanoTime()} tells it. */
    public static Duration almostAll(List<Payments> all, long sinceNanos) {
        List<Long> took = sortedNanos(all, sinceNanos);
        return Duration.ofNanos(took.get((int) (took.size() * 0.99)));
    }

    /** A sender that waits sends nothing else, so a long wait of many counts little in {@link #almostAll}. */
    public static Duration longest(List<Payments> all, long sinceNanos) {
        List<Long> took = sortedNanos(all, sinceNanos);
        return Duration.ofNanos(took.get(took.size() - 1));
    }

    /** How many took longer than this, of how many. */
    public static String slowerThan(Duration bound, List<Payments> all, long sinceNanos) {
        List<Long> took = sortedNanos(all, sinceNanos);
        return took.stream().filter(nanos -> nanos > bound.toNanos()).count() + " of " + took.size();
    }

    private static List<Long> sortedNanos(List<Payments> all, long sinceNanos) {
        return all.stream()
                .flatMap(payments -> List.copyOf(payments.answers).stream())
                .filter(answer -> answer.atNanos - sinceNanos >= 0)
                .map(Answer::tookNanos)
                .sorted()
                .toList();
    }

    /** From its next answer on. */
    public void pauseFor(long millis) {
        pauseMillis = millis;
    }

    public int count() {
        return acknowledged.size();
    }

    /** How many were given up, as one does where no answer comes for minutes, or a refusal. */
    public int failed() {
        return failed.get();
    }

    /** Until so many are acknowledged. */
    public void await(int count, long seconds) throws InterruptedException {
        long deadline = Patience.until(seconds);
        synchronized (acknowledged) {
            while (acknowledged.size() < count) {
                long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                if (left <= 0) {
                    throw new AssertionError(acknowledged.size() + " of " + count + " payments in " + seconds + " s");
                }
                acknowledged.wait(left);
            }
        }
    }

    private void acknowledge(Receipt receipt) {
        synchronized (acknowledged) {
            acknowledged.add(receipt);
            acknowledged.notifyAll();
        }
    }

    /** All at the same time. */
    public static void stop(List<Payments> all) {
        all.forEach(payments -> payments.busy = false);
        all.forEach(Payments::stop);
    }

    /** The last one is over when this returns. */
    public void stop() {
        busy = false;
        Local.await(ended, 120);
    }

    /**
     * Exports the log, verifies it, and finds every acknowledged payment where its receipt says, no message twice, no
     * payment twice under another nonce, and in every process one writer after the other.
     */
    public static void check(LogSource source, Path export, List<Payments> all) throws Exception {
        new Exporter(source, note -> {}).write(export);
        var logs = new ExportedLogs(new ExportFolder(export));
        AuditReport verdict = new Verifier(logs.folder()).verify();
        assertThat(verdict.problem()).isEmpty();
        assertThat(verdict.held()).contains(verdict.issued());

        Set<Hash> messages = new HashSet<>();
        Map<String, Hash> bySlot = new HashMap<>();
        Map<ProcessId, NavigableSet<Long>> paid = new HashMap<>();
        for (ProcessId process : logs.processes()) {
            long epoch = 0;
            for (Bytes stored : logs.entries(process, 0)) {
                SealedEntry entry = EntryCodec.read(process, stored);
                assertThat(entry.draft().epoch()).as("epoch of %s", process).isGreaterThanOrEqualTo(epoch);
                epoch = entry.draft().epoch();
                bySlot.put(process + "/" + entry.draft().slot(), entry.hash());
                if (entry.draft().input() instanceof Input.Signed signed) {
                    assertThat(messages.add(signed.id()))
                            .as("message %s once", signed.id())
                            .isTrue();
                    if (isPayment(signed.command())) {
                        paid.computeIfAbsent(process, any -> new TreeSet<>())
                                .add(entry.draft().slot());
                    }
                }
            }
        }
        for (Payments payments : all) {
            assertThat(payments.acknowledged).isNotEmpty();
            for (Receipt receipt : payments.acknowledged) {
                assertThat(bySlot).containsEntry(receipt.process() + "/" + receipt.slot(), receipt.entryHash());
            }
            payments.requirePaidOnce(Tables.at(paid, payments.account));
        }
    }

    /** @param recorded slots of all payments from its account, of which those before and after its own are another sender's */
    private void requirePaidOnce(NavigableSet<Long> recorded) {
        long first = acknowledged.get(0).slot();
        long last = acknowledged.get(count() - 1).slot();
        // One that was given up may have been recorded.
        assertThat(recorded.subSet(first, true, last, true).size())
                .as("payments from %s", account)
                .isBetween(count(), count() + failed());
    }

    private static boolean isPayment(Command command) {
        return IntStream.range(0, PAYEES).anyMatch(number -> payment(number).equals(command));
    }
}
