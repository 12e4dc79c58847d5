package computer.autonet.protocol.dao;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.Recount;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RollBook;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.proposal.Chain;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import computer.autonet.testkit.Recounted;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Members of any electorate, with any stakes and delegations, decide by any charter; others count that again. */
final class Elections {
    private static final int PEOPLE = 7;
    private static final Deposit DEPOSIT = new Deposit(Asset.ATN, Amount.ofTokens(10));

    private final Random random;
    private final Assembly assembly;
    private final boolean equal;
    private final Map<ProcessId, ProposalState.Closed> over = new TreeMap<>();

    /** @param seed says of itself who votes; in one of four it is not by votes, where members can decide otherwise */
    Elections(long seed) {
        this.random = new Random(seed);
        var registrars = List.of(KernelNetwork.key("person 0").identity());
        Electorate electorate = switch ((int) (seed % 5)) {
            case 0 -> new Electorate.Named();
            case 1 -> new Electorate.People(registrars);
            case 2 -> new Electorate.StakingPeople(registrars, DEPOSIT);
            case 3 -> new Electorate.Members(List.of());
            default -> new Electorate.Stakers(DEPOSIT);
        };
        this.equal = electorate.locks().isEmpty();
        boolean otherwise = seed / 5 % 4 == 0;
        this.assembly = electorate instanceof Electorate.Members
                ? federation()
                : new Assembly(Assembly.charter(electorate, otherwise ? standing(electorate) : votes()), PEOPLE);
        for (int person = 0; person < PEOPLE; person++) {
            if (!electorate.registrars().isEmpty()) {
                assembly.submit(0, assembly.dao, new DaoCommand.Register(assembly.who(person), Optional.empty()));
            }
            if (!equal) {
                assembly.join(person, 100 + random.nextInt(1_000));
            }
        }
    }

    private Procedure standing(Electorate electorate) {
        return electorate.locks().isPresent()
                ? new Procedure.Approval(2 * Assembly.DAY, 1 + random.nextInt(400_000))
                : new Procedure.Signatures(1 + random.nextInt(PEOPLE), Assembly.DAY);
    }

    private Procedure votes() {
        return new Procedure.Vote(
                random.nextInt(2) * Assembly.HOUR,
                Assembly.DAY,
                random.nextInt(8) * Assembly.HOUR,
                1 + random.nextInt(600_000),
                500_001 + random.nextInt(400_000),
                true,
                false);
    }

    /** Members of two other organisations, in which some are twice. */
    private Assembly federation() {
        var circle = Assembly.charter(new Electorate.Named(), new Procedure.Signatures(1, Assembly.DAY));
        var first = new Assembly(circle, PEOPLE);
        int some = 1 + random.nextInt(PEOPLE - 1);
        var second = new Assembly(first, circle, IntStream.rangeClosed(0, some).toArray());
        var both = new Electorate.Members(List.of(first.dao, second.dao));
        return new Assembly(first, Assembly.charter(both, votes()));
    }

    /** @param most elections; each member puts one at a time */
    void hold(int most) {
        while (over.size() < most) {
            List<ProcessId> proposals = IntStream.range(0, Math.min(PEOPLE, most - over.size()))
                    .mapToObj(this::put)
                    .toList();
            if (assembly.state().charter().procedure() instanceof Procedure.Approval) {
                approve();
            } else {
                proposals.forEach(this::vote);
            }
            assembly.network.elapse(4 * Assembly.DAY);
            proposals.forEach(proposal -> over.put(proposal, (ProposalState.Closed) assembly.state(proposal)));
        }
    }

    private String topic() {
        return random.nextBoolean() ? "money" : "";
    }

    private ProcessId put(int person) {
        if (assembly.state().charter().electorate() instanceof Electorate.Members) {
            assembly.tries(0, assembly.dao, new DaoCommand.Assemble());
            assembly.network.settle();
        }
        delegate(person);
        int count = assembly.state().charter().procedure() instanceof Procedure.Vote
                ? 1 + random.nextInt(Count.MAX_ALTERNATIVES)
                : 1;
        List<Alternative> alternatives = IntStream.range(0, count)
                .mapToObj(number -> new Alternative("number " + number, List.of()))
                .toList();
        return assembly.propose(person, new DaoCommand.Propose("election", "", topic(), alternatives));
    }

    private void delegate(int person) {
        var to = new Delegation(
                assembly.who(random.nextInt(PEOPLE)),
                equal ? Law.WHOLE : 1 + random.nextInt((int) Law.WHOLE),
                assembly.network.nowMillis + 1 + random.nextInt(1_000_000_000),
                random.nextInt(4));
        assembly.tries(person, assembly.dao, new DaoCommand.Delegate(topic(), Optional.of(to)));
    }

    /** Members change their minds, add to what they have locked, and leave and come back. */
    private void approve() {
        List<Long> open = assembly.proposals().entrySet().stream()
                .filter(each -> each.getValue().stage() == Tabled.Stage.STANDING)
                .map(Map.Entry::getKey)
                .toList();
        for (int turn = 0; turn < 3 * PEOPLE; turn++) {
            int person = random.nextInt(PEOPLE);
            var numbers = new ArrayList<>(open);
            numbers.add(0L);
            Collections.shuffle(numbers, random);
            int most = Math.min(numbers.size(), DaoRules.MAX_APPROVED);
            assembly.tries(person, assembly.dao, new DaoCommand.Approve(numbers.subList(0, random.nextInt(most + 1))));
            if (random.nextInt(6) == 0) {
                assembly.join(person, 100 + random.nextInt(1_000));
            }
            assembly.network.elapse(random.nextInt((int) (4 * Assembly.HOUR)));
        }
    }

    private void vote(ProcessId proposal) {
        int alternatives = assembly.motion(proposal).alternatives().size();
        RollBook book = assembly.book(proposal);
        for (int turn = 0; turn < PEOPLE; turn++) {
            int person = random.nextInt(PEOPLE);
            var ranking = new ArrayList<>(
                    IntStream.rangeClosed(0, alternatives).boxed().toList());
            Collections.shuffle(ranking, random);
            book.entry(assembly.who(person))
                    .ifPresent(entry -> assembly.tries(
                            person,
                            proposal,
                            new ProposalCommand.Vote(ranking.subList(0, random.nextInt(ranking.size() + 1)), entry)));
            List<Chain> chains = book.chains(assembly.who(person));
            if (!chains.isEmpty() && random.nextInt(3) > 0) {
                assembly.tries(person, proposal, new ProposalCommand.Represent(chains));
            }
            // Results that change late prolong the vote.
            assembly.network.elapse(random.nextInt((int) Assembly.HOUR));
        }
    }

    /**
     * The log itself and the program's recount of its export say the same.
     *
     * @return what a stranger's recount has to say
     */
    String export(Path folder) {
        new Exporter(assembly.network, line -> {}).write(folder);
        assertThat(Recount.of(new ExportFolder(folder)).stream()
                        .filter(result -> over.values().stream()
                                .anyMatch(closed -> closed.motion().equals(result.motion()))))
                .hasSize(over.size())
                .allMatch(Recount.Result::agrees);
        var expected = new StringBuilder();
        over.forEach((proposal, closed) -> expected.append(String.join(
                        " ",
                        proposal.hash().toHex(),
                        Integer.toString(closed.count().winner()),
                        closed.count().support().units().toString(),
                        closed.count().against().units().toString(),
                        closed.count().abstained().units().toString(),
                        closed.ending() == Ending.DONE ? "yes" : "no"))
                .append('\n'));
        return expected.toString();
    }

    /**
     * Holds elections by several charters, which a script that knows nothing of the program counts again.
     *
     * @param each elections by one charter
     * @return how many of them adopted something
     */
    static long compare(Path temp, long firstSeed, int charters, int each) throws IOException, URISyntaxException {
        List<Path> exports = new ArrayList<>();
        var expected = new StringBuilder();
        for (long seed = firstSeed; seed < firstSeed + charters; seed++) {
            var elections = new Elections(seed);
            elections.hold(each);
            Path folder = temp.resolve("export " + seed);
            expected.append(elections.export(folder));
            exports.add(folder);
        }
        assertThat(Recounted.of(exports))
                .as("seeds %s to %s", firstSeed, firstSeed + charters - 1)
                .isEqualTo(expected.toString());
        return expected.toString().lines().filter(line -> line.endsWith("yes")).count();
    }
}
