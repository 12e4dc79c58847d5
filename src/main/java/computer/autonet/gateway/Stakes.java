package computer.autonet.gateway;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.StateCodec;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.earnings.HeldPay;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import computer.autonet.v1.AccountStake;
import computer.autonet.v1.AccountState;
import computer.autonet.v1.ListStakesRequest;
import computer.autonet.v1.ListStakesResponse;
import computer.autonet.v1.PendingPay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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

    private final ProcessAccess log;
    private final Queries queries;
    private final Materializer materializer;

    Stakes(Queries queries, ProcessAccess log, Materializer materializer) {
        this.log = log;
        this.queries = queries;
        this.materializer = materializer;
    }

    CompletionStage<ListStakesResponse> list(ListStakesRequest request) {
        var who = new Identity(Ids.hash(request.getOwner()));
        return queries.state(queries.owned(Kind.ACCOUNT, who.address()), AccountState.class)
                .thenCompose(account -> {
                    Map<ProcessId, List<AccountStake.Builder>> byHolder = account.domain().getLocksList().stream()
                            .map(row -> AccountStake.newBuilder()
                                    .setNumber(row.getKey())
                                    .setLock(row.getValue()))
                            .collect(Collectors.groupingBy(
                                    stake -> Ids.fromProto(stake.getLock().getHolder()),
                                    TreeMap::new,
                                    Collectors.toList()));
                    return Source.from(byHolder.entrySet())
                            .mapAsync(PARALLEL_READS, held -> describe(held.getKey(), held.getValue(), who))
                            .runFold(ListStakesResponse.newBuilder(), (all, one) -> all.mergeFrom(one), materializer);
                })
                .thenApply(ListStakesResponse.Builder::build);
    }

    private CompletionStage<ListStakesResponse> describe(
            ProcessId holder, List<AccountStake.Builder> stakes, Identity who) {
        CompletionStage<List<HeldPay>> held;
        if (holder.kind() == MarketRules.KIND) {
            held = inMarket(holder, who, 0);
        } else if (holder.kind() == Kind.PROJECT || holder.kind() == Kind.COMMITTEE) {
            held = log.query(holder, Question.STATE).thenApply(view -> {
                Object state = decode(holder, view);
                if (state instanceof ProjectState.Founded project) {
                    stakes.forEach(stake -> addStanding(stake, project, who));
                    return HeldPay.of(project, who);
                } else if (state instanceof CommitteeState committee) {
                    stakes.forEach(stake -> addStanding(stake, committee, who));
                }
                return List.of();
            });
        } else {
            held = CompletableFuture.completedFuture(List.of());
        }
        return held.thenApply(rows -> {
            var response = ListStakesResponse.newBuilder();
            stakes.forEach(response::addStakes);
            rows.forEach(row -> response.addPending(toProto(holder, row)));
            return response.build();
        });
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
                .ifPresent(member -> stake.setEarliestMillis(member.freeMillis()).setLeaving(member.leaving()));
    }

    /** The sum over the pages of the state from this row on. */
    private CompletionStage<List<HeldPay>> inMarket(ProcessId market, Identity who, int fromRow) {
        return log.query(market, Question.rows(fromRow, PAGE_ROWS)).thenCompose(view -> {
            var state = (MarketState) decode(market, view);
            List<HeldPay> page = HeldPay.of(state, who.address());
            boolean isBuyerOnly = fromRow == 0 && !state.providers().containsKey(who.address());
            int next = fromRow + PAGE_ROWS;
            return isBuyerOnly || next >= Math.min(view.rows(), MAX_ROWS)
                    ? CompletableFuture.completedFuture(page)
                    : inMarket(market, who, next).thenApply(later -> sum(page, later));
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
