package computer.autonet.gateway;

import computer.autonet.base.Causes;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.StateCodec;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.earnings.HeldPay;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.ProviderStatus;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import computer.autonet.v1.AccountStake;
import computer.autonet.v1.AccountState;
import computer.autonet.v1.ListStakesRequest;
import computer.autonet.v1.ListStakesResponse;
import computer.autonet.v1.PendingPay;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;

/** Lists an account's locks with their release dates, and the pay that their holders still hold for it (HTTP-21). */
final class Stakes {
    private static final int PARALLEL_READS = 4;

    private static final int PAGE_ROWS = 1_000;

    /** Of a market's unsettled answers; later ones are not counted. */
    private static final int MAX_ROWS = 20 * PAGE_ROWS;

    /** An account can name a thousand processes in its locks, and each read wakes one and copies its state. */
    private static final int MAX_HOLDERS = 64;

    /** Stakes that are still held come first, the newest first. */
    private static final Comparator<AccountStake.Builder> READING_ORDER = Comparator.comparing(
                    (AccountStake.Builder stake) -> stake.getLock().getReleased())
            .thenComparingLong(stake -> -stake.getNumber());

    private final ProcessReads log;
    private final Queries queries;
    private final Materializer materializer;

    Stakes(Queries queries, ProcessReads log, Materializer materializer) {
        this.log = log;
        this.queries = queries;
        this.materializer = materializer;
    }

    CompletionStage<ListStakesResponse> list(ListStakesRequest request) {
        var who = new Identity(Ids.hash(request.getOwner()));
        return queries.state(queries.owned(Kind.ACCOUNT, who.address()), AccountState.class)
                .thenCompose(account -> describe(account.domain(), who));
    }

    private CompletionStage<ListStakesResponse> describe(AccountState account, Identity who) {
        List<AccountStake.Builder> locks = account.getLocksList().stream()
                .map(row -> AccountStake.newBuilder().setNumber(row.getKey()).setLock(row.getValue()))
                .toList();
        Map<ProcessId, List<AccountStake.Builder>> byHolder = locks.stream()
                .filter(Stakes::hasStanding)
                .sorted(READING_ORDER)
                .collect(Collectors.groupingBy(Stakes::holder, LinkedHashMap::new, Collectors.toList()));
        var response = ListStakesResponse.newBuilder().setPartial(byHolder.size() > MAX_HOLDERS);
        return Source.from(byHolder.entrySet())
                .take(MAX_HOLDERS)
                .mapAsync(PARALLEL_READS, held -> pending(held.getKey(), held.getValue(), who))
                .runFold(response, (all, one) -> all.mergeFrom(one), materializer)
                .thenApply(all -> {
                    locks.forEach(all::addStakes);
                    return all.build();
                });
    }

    private static ProcessId holder(AccountStake.Builder stake) {
        return Ids.fromProto(stake.getLock().getHolder());
    }

    /** Whether the holder's state can say more about this lock than the account does. */
    private static boolean hasStanding(AccountStake.Builder stake) {
        Kind kind = holder(stake).kind();
        String purpose = stake.getLock().getPurpose();
        return (kind == Kind.PROJECT && Role.labelled(purpose).isPresent())
                || (kind == Kind.COMMITTEE && purpose.equals(CommitteeCommand.Enrol.PURPOSE))
                || kind == MarketRules.KIND;
    }

    /** Also adds the standing to the stakes. One holder that does not answer must not hide the others. */
    private CompletionStage<ListStakesResponse> pending(
            ProcessId holder, List<AccountStake.Builder> stakes, Identity who) {
        CompletionStage<List<HeldPay>> held = holder.kind() == MarketRules.KIND
                ? inMarket(holder, stakes, who, 0)
                : log.query(holder, Question.STATE).thenApply(view -> {
                    Object state = decode(holder, view);
                    if (state instanceof ProjectState.Founded project) {
                        stakes.forEach(stake -> addStanding(stake, project, who));
                        return HeldPay.of(project, who);
                    } else if (state instanceof CommitteeState committee) {
                        stakes.forEach(stake -> addStanding(stake, committee, who));
                    }
                    return List.of();
                });
        return held.thenApply(rows -> ListStakesResponse.newBuilder()
                        .addAllPending(
                                rows.stream().map(row -> toProto(holder, row)).toList())
                        .build())
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof Problem
                        ? CompletableFuture.completedFuture(
                                ListStakesResponse.newBuilder().setPartial(true).build())
                        : CompletableFuture.failedFuture(failure));
    }

    private static Object decode(ProcessId id, ProcessView view) {
        return KindCodec.of(id.kind()).stateFromProto(StateCodec.domain(id.kind(), view.domain()));
    }

    private static void addStanding(AccountStake.Builder stake, ProjectState.Founded project, Identity who) {
        Role.labelled(stake.getLock().getPurpose())
                .map(role -> project.roster().get(new MemberKey(role, who)))
                .filter(member -> member.lock() == stake.getNumber())
                .ifPresent(member -> stake.setEarliestMillis(member.freeMillis())
                        .setLeaving(member.leaving())
                        .setAway(member.away()));
    }

    private static void addStanding(AccountStake.Builder stake, CommitteeState committee, Identity who) {
        Optional.ofNullable(committee.members().get(who))
                .filter(member -> member.lock() == stake.getNumber())
                .ifPresent(
                        member -> stake.setEarliestMillis(member.freeMillis()).setLeaving(member.leaving()));
    }

    private static void addStanding(AccountStake.Builder stake, MarketState market, Identity who) {
        Optional.ofNullable(market.providers().get(who.address()))
                .filter(provider -> provider.locks().contains(stake.getNumber()))
                .ifPresent(provider -> stake.setLeaving(provider.status() == ProviderStatus.LEAVING)
                        .setAway(provider.status() == ProviderStatus.AWAY));
    }

    /** The sum over the pages of the state from this row on. */
    private CompletionStage<List<HeldPay>> inMarket(
            ProcessId market, List<AccountStake.Builder> stakes, Identity who, int fromRow) {
        return log.query(market, Question.rows(fromRow, PAGE_ROWS)).thenCompose(view -> {
            var state = (MarketState) decode(market, view);
            stakes.forEach(stake -> addStanding(stake, state, who));
            List<HeldPay> page = HeldPay.of(state, who.address());
            boolean isStranger = fromRow == 0 && !state.providers().containsKey(who.address());
            int next = fromRow + PAGE_ROWS;
            return isStranger || next >= Math.min(view.rows(), MAX_ROWS)
                    ? CompletableFuture.completedFuture(page)
                    : inMarket(market, stakes, who, next).thenApply(later -> sum(page, later));
        });
    }

    private static List<HeldPay> sum(List<HeldPay> earlier, List<HeldPay> later) {
        return Stream.concat(earlier.stream(), later.stream())
                .reduce((one, other) ->
                        new HeldPay(one.reason(), 0, one.amount().plus(other.amount()), other.dueMillis()))
                .stream()
                .toList();
    }

    private static PendingPay toProto(ProcessId source, HeldPay pay) {
        return PendingPay.newBuilder()
                .setSource(Ids.toProto(source))
                .setAmount(pay.amount().units().toString())
                .setReason(pay.reason().name())
                .setDescription(pay.reason().description())
                .setRound(pay.round())
                .setDueMillis(pay.dueMillis())
                .build();
    }
}
