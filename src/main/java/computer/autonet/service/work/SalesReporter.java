package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.Observed;
import computer.autonet.client.Risk;
import computer.autonet.client.market.ProviderStanding;
import computer.autonet.port.PaymentTracer;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.earnings.Reason;
import computer.autonet.support.Plural;
import computer.autonet.terminal.AccountPostings;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** Prints a worker's sales, their pay, and its stakes at markets (SELL-20). It sends nothing. Its methods block. */
final class SalesReporter {
    /** A market's state is dear for the node, so it is read rarely, and more rarely still during a job. */
    private static final long READ_MILLIS = 15_000;

    private static final long BUSY_READ_MILLIS = 120_000;

    private final NetworkClient client;
    private final Hash address;
    private final Console console;
    private final AccountPostings postings;

    /** What was last printed for each market that holds a stake. */
    private final Map<ProcessId, Amount> stakes = new TreeMap<>();

    private final Map<ProcessId, Long> answers = new HashMap<>();
    private final Map<ProcessId, String> returns = new HashMap<>();

    /** The first entry of the account whose payment is not printed yet; negative before the first turn. */
    private long nextSlot = -1;

    private long readMillis;

    SalesReporter(NetworkClient client, Hash address, Console console) {
        this.client = client.live().accept(Risk.DISPLAY);
        this.address = address;
        this.console = console;
        this.postings = new AccountPostings(client, this::await);
    }

    /**
     * Prints what has changed.
     *
     * @param sawJob whether the worker may have joined a market or a court since its start
     * @param busy whether it has requests to answer
     */
    synchronized void turn(boolean sawJob, boolean busy) {
        if (nextSlot >= 0 && !sawJob && stakes.isEmpty()) {
            return;
        }
        followAccount();
        long now = client.timer().millis();
        if (now - readMillis >= (busy ? BUSY_READ_MILLIS : READ_MILLIS)) {
            readMillis = now;
            stakes.keySet().forEach(this::followMarket);
        }
    }

    /** After the worker has left its markets: prints what they still hold, also if that was printed before. */
    synchronized void finish() {
        followAccount();
        returns.clear();
        stakes.keySet().forEach(this::followMarket);
    }

    private void followAccount() {
        Observed<AccountState> account = await(client.account(address));
        if (nextSlot >= 0 && account.nextSlot() > nextSlot) {
            NetworkInfo network = await(client.network());
            postings.read(
                            network.owned(Kind.ACCOUNT, address),
                            nextSlot,
                            Math.toIntExact(account.nextSlot() - nextSlot))
                    .forEach(this::printPosting);
        }
        nextSlot = account.nextSlot();
        Map<ProcessId, Amount> held = new TreeMap<>();
        for (Lock lock : account.state().locks().values()) {
            if (ProviderStanding.isStake(lock)) {
                held.merge(lock.holder(), lock.amount(), Amount::plus);
            }
        }
        stakes.forEach((market, amount) -> {
            if (!held.containsKey(market)) {
                printStake("withdrew", market, amount, "is back in the balance, less any penalty");
            }
        });
        held.forEach((market, amount) -> {
            if (!amount.equals(stakes.get(market))) {
                printStake(
                        "staked", market, amount, "is locked until this machine has left and its last answer is paid");
            }
        });
        stakes.clear();
        stakes.putAll(held);
        answers.keySet().retainAll(held.keySet());
        returns.keySet().retainAll(held.keySet());
    }

    /** Projects' payments have their own lines, and so has a missed request. */
    private void printPosting(PaymentTracer.Posting posting) {
        Reason reason = posting.cause().reason();
        ProcessId source = posting.source();
        boolean sale = source.kind() == Kind.MARKET && reason != Reason.MISSED_REQUEST;
        if (!sale && reason != Reason.JUROR_PAY) {
            return;
        }
        String why = reason == Reason.MARKET_PAY
                ? " for answers"
                : reason == Reason.JUROR_PAY ? " as a juror" : " (" + reason.description() + ")";
        console.say(
                reason.isPenalty() ? "charged" : "earned",
                posting.amount().brief() + " ATN" + why + " in " + source.brief(),
                event -> event.with(source.kind().label(), source)
                        .with("reason", reason.name())
                        .with("amount", posting.amount()));
    }

    private void followMarket(ProcessId market) {
        ProviderStanding.read(client, market, address).ifPresent(standing -> print(market, standing));
    }

    private void print(ProcessId market, ProviderStanding standing) {
        long now = await(client.network()).nowMillis();
        long answered = standing.provider().history().answered();
        if (standing.units() > 0 && answered != answers.getOrDefault(market, 0L)) {
            answers.put(market, answered);
            console.say(
                    "sold",
                    Plural.count(answered, "answer") + " so far in " + market.brief() + "; "
                            + standing.pay().brief() + " ATN for " + Plural.count(standing.units(), "unit")
                            + " (rows or tokens) will be paid " + standing.whenSettled(now),
                    event -> event.with("market", market)
                            .with("answers", answered)
                            .with("unpaid units", standing.units())
                            .with("held", standing.pay())
                            .with("until", standing.settledBy()));
        }
        String end = standing.settledMillis() + " " + standing.challenged();
        if (standing.isLeaving() && !end.equals(returns.put(market, end))) {
            Amount stake = standing.provider().stake();
            console.say(
                    "locked",
                    describe(market, stake) + " returns by itself " + standing.whenReturned(now)
                            + "; the worker need not run for that, nor for its pay",
                    event -> event.with("holder", market)
                            .with("amount", stake)
                            .with("until", standing.settledBy().filter(time -> !standing.challenged())));
        }
    }

    private void printStake(String word, ProcessId market, Amount amount, String fate) {
        console.say(
                word,
                describe(market, amount) + " " + fate,
                event -> event.with("holder", market).with("amount", amount));
    }

    private static String describe(ProcessId market, Amount stake) {
        return "the stake of " + stake.brief() + " ATN in " + market.brief();
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
