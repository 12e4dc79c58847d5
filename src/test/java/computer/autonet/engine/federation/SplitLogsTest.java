package computer.autonet.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.FederationEvent;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Nodes show each honest member any of several logs, and restart it to show another. The colluding members confirm every set of
 * dealers, and deal differently in each log. {@code -Dautonet.split-logs.trials=N} runs more trials.
 */
class SplitLogsTest {
    private static final int TRIALS = Integer.getInteger("autonet.split-logs.trials", 3);
    private static final Hash PREVIOUS = Hash.digest("columns");

    @ParameterizedTest
    @CsvSource({"3,1", "4,2", "5,1", "5,2", "6,1", "7,2", "8,1", "9,3"})
    void fed07NodesAndColludersOpenAtMostOneSumPerStep(int members, int colluders) throws InterruptedException {
        var node = new ScriptedNode(members, colluders, false);
        List<SessionKeys> keys = exchangeKeys(node);
        for (int seed = 0; seed < TRIALS; seed++) {
            var attack = new Attack(node, keys, seed);
            attack.run();
            Set<Hash> opened = attack.sent(FederationCommand.Open.class).values().stream()
                    .flatMap(Set::stream)
                    .map(FederationCommand.Open::dealerSet)
                    .collect(Collectors.toSet());
            String trial = "seed " + seed;
            assertThat(opened).as(trial).hasSizeLessThanOrEqualTo(1).isSubsetOf(attack.quorateSets);
            for (var type : List.of(
                    FederationCommand.Deal.class, FederationCommand.Confirm.class, FederationCommand.Open.class)) {
                attack.sent(type)
                        .values()
                        .forEach(own -> assertThat(own).as(trial).hasSizeLessThanOrEqualTo(1));
            }
            if (attack.givesOneLogAQuorum()) {
                assertThat(opened).as("%s: a confirmed set is opened", trial).hasSize(1);
            }
        }
    }

    private static MemberContext context(ScriptedNode node, int member, FederationLink link, WorkStore store) {
        return new MemberContext(
                node.identity(member),
                node.study,
                node.study.terms(),
                link,
                new FederationLog(node.network, node.study),
                new MemberRecords(store, node.keys.get(member), node.study),
                FederationListener.NONE,
                new SecureRandom());
    }

    private static <T> Optional<T> advance(MemberContext member, MemberPhase<T> phase) throws InterruptedException {
        member.link().newEntries().forEach(member.log()::take);
        return phase.advance();
    }

    private static List<SessionKeys> exchangeKeys(ScriptedNode node) throws InterruptedException {
        List<MemberContext> members = IntStream.range(0, node.keys.size())
                .mapToObj(i -> context(
                        node, i, node.link(node.log, sent -> node.submit(i, sent)), new ScriptedNode.MemoryStore()))
                .toList();
        List<KeyExchange> exchanges = members.stream()
                .map(member -> new KeyExchange(
                        member, HybridKey.ofSeed(member.self().address().toArray())))
                .toList();
        List<SessionKeys> keys = new ArrayList<>();
        while (keys.size() < members.size()) {
            keys.clear();
            for (int i = 0; i < members.size(); i++) {
                advance(members.get(i), exchanges.get(i)).ifPresent(keys::add);
            }
        }
        return keys;
    }

    /** One step under attack. */
    private static final class Attack {
        final Set<Hash> quorateSets = new HashSet<>();

        private final ScriptedNode node;
        private final List<SessionKeys> keys;
        private final int seed;
        private final Random random;
        private final int size;
        private final int threshold;
        private final List<Draft> joins;
        private final List<Integer> honest;
        private final List<Integer> colluding;
        private final Map<Integer, WorkStore> stores = new HashMap<>();
        private final Map<Integer, Set<FederationCommand>> commands = new HashMap<>();
        private final List<Draft> confirmations = new ArrayList<>();

        Attack(ScriptedNode node, List<SessionKeys> keys, int seed) {
            this.node = node;
            this.keys = keys;
            this.seed = seed;
            this.random = new Random(seed);
            this.size = node.keys.size();
            this.threshold = node.study.quorum().threshold();
            this.joins = node.log.subList(0, size);
            List<Integer> members = shuffled();
            this.colluding = members.subList(0, node.study.colluders());
            this.honest = members.subList(colluding.size(), size);
            honest.forEach(member -> stores.put(member, new ScriptedNode.MemoryStore()));
        }

        private List<Integer> shuffled() {
            List<Integer> members =
                    new ArrayList<>(IntStream.range(0, size).boxed().toList());
            Collections.shuffle(members, random);
            return members;
        }

        /** Other trials split the honest members evenly, or at random. */
        boolean givesOneLogAQuorum() {
            return seed % 3 == 0;
        }

        void run() throws InterruptedException {
            Map<Integer, Draft> deals = new HashMap<>();
            for (int member : honest) {
                deals.put(member, deal(member, Tables.at(stores, member)));
            }
            List<List<Draft>> logs = List.of(log(deals, size), log(deals, threshold), log(deals, threshold - 1), joins);
            Map<Integer, List<Draft>> first = new HashMap<>();
            for (int i = 0; i < honest.size(); i++) {
                int choice = givesOneLogAQuorum()
                        ? (i < threshold - colluding.size() ? 0 : 1)
                        : seed % 3 == 1 ? i % 2 : random.nextInt(logs.size());
                first.put(honest.get(i), logs.get(choice));
            }
            for (int pass = 0; pass < 3; pass++) {
                for (int member : honest) {
                    List<Draft> shown = new ArrayList<>(
                            pass == 1 ? logs.get(random.nextInt(logs.size())) : Tables.at(first, member));
                    // A member counts only the first confirmation of each signer, so the colluders' matching ones come
                    // first.
                    shown.addAll(confirmations);
                    restart(member, Tables.at(stores, member), shown);
                }
            }
        }

        private Draft deal(int member, WorkStore store) throws InterruptedException {
            return node.signed(member, restart(member, store, joins).get(0), List.of());
        }

        /** A log whose sum is closed with that many dealers, and confirmed by the colluders. */
        private List<Draft> log(Map<Integer, Draft> honestDeals, int dealers) throws InterruptedException {
            List<Draft> log = new ArrayList<>(joins);
            SortedMap<Identity, FederationCommand.Deal> deals = new TreeMap<>();
            for (int dealer : shuffled().subList(0, dealers)) {
                Draft entry = colluding.contains(dealer)
                        ? deal(dealer, new ScriptedNode.MemoryStore())
                        : Tables.at(honestDeals, dealer);
                log.add(entry);
                deals.put(node.identity(dealer), (FederationCommand.Deal) ((Input.Signed) entry.input()).command());
            }
            log.add(ScriptedNode.entry(
                    new Input.Tick(1), List.of(new FederationEvent.Closed(0, List.copyOf(deals.keySet())))));
            Hash dealerSet = FederationCommand.Deal.dealerSet(deals);
            if (dealers >= threshold) {
                quorateSets.add(dealerSet);
            }
            var confirm = new FederationCommand.Confirm(keys.get(0).session(), 0, dealerSet);
            colluding.forEach(member -> log.add(node.signed(member, confirm, List.of())));
            return log;
        }

        /** Starts a member from its records, shows it a log, and returns what it sends. */
        private List<FederationCommand> restart(int member, WorkStore store, List<Draft> shown)
                throws InterruptedException {
            List<FederationCommand> sent = new ArrayList<>();
            MemberContext context = context(node, member, node.link(shown, sent::add), store);
            var request = new SecureSums.Request(0, "step", 2, false, false);
            try {
                advance(context, new SumRound(context, keys.get(member), request, PREVIOUS, () ->
                        new long[] {random.nextInt(), 1}));
            } catch (FederationException refusal) {
                assertThat(refusal.code()).isEqualTo("LOG_INVALID");
            }
            for (FederationCommand command : honest.contains(member) ? sent : List.<FederationCommand>of()) {
                if (commands.computeIfAbsent(member, any -> new HashSet<>()).add(command)
                        && command instanceof FederationCommand.Confirm) {
                    confirmations.add(node.signed(member, command, List.of()));
                }
            }
            return sent;
        }

        /** The distinct commands of each honest member. */
        <T> Map<Integer, Set<T>> sent(Class<T> type) {
            Map<Integer, Set<T>> sent = new HashMap<>();
            commands.forEach((member, own) -> sent.put(
                    member,
                    own.stream().filter(type::isInstance).map(type::cast).collect(Collectors.toSet())));
            return sent;
        }
    }
}
