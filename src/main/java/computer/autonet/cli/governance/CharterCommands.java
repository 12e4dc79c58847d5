package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.governance.VotesFile.WeightedVote;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Unit;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet charter}: shows and simulates voting rules without an organisation. */
@Command(
        name = "charter",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Show, validate and simulate charters, the decision rules of organisations.")
public final class CharterCommands implements Runnable {
    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show, check or simulate");
    }

    /** Whom a name means does not matter before there is an organisation. */
    private static Identity anybody(String name) {
        return new Identity(Hash.digest(name.strip().toLowerCase(Locale.ROOT)));
    }

    private static Charter charter(String file) {
        return CharterFile.read(file, Map.of())
                .charter(CharterCommands::anybody, (kind, text) -> new ProcessId(kind, Hash.digest(text)));
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Print a built-in charter to use as a template.",
            footer = "Example: autonet charter show circle > ours.json")
    int show(
            @Mixin OutputOptions output,
            @Parameters(paramLabel = "NAME", description = "stakers, council, circle, nomic or jury.") String name) {
        if (!CharterFile.BUILT_IN.contains(name)) {
            throw CliException.users(
                    "CHARTER_UNKNOWN", "unknown charter '" + name + "'", "choose one of " + CharterFile.BUILT_IN);
        }
        output.raw(CharterFile.builtIn(name));
        return 0;
    }

    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            description = "Validate a charter and describe its decision rules.",
            footer = "Example: autonet charter check ours.json")
    int check(@Mixin OutputOptions output, @Parameters(paramLabel = "FILE", description = "A charter.") String file) {
        output.print(CharterFile.add(new Report(), charter(file)));
        return 0;
    }

    @Command(
            name = "simulate",
            mixinStandardHelpOptions = true,
            description = {
                "Simulate a vote under a charter, and show who could decide it alone.",
                "The votes are a JSON list: [{\"member\": \"ann\", \"weight\": 100, \"ranking\": [1]}, ...].",
                "A ranking lists alternatives, best first; 0 means none of them; an empty ranking abstains.",
                "weight is the amount that a member has locked, where the electorate has stakes.",
                "With the electorate members, each vote lists its \"organisations\": [\"a\", ...].",
                "Where members approve, a ranking lists all that a member approves.",
                "For a jury charter, give the jurors' votes."
            },
            footer = "Example: autonet charter simulate ours.json --votes votes.json")
    int simulate(
            @Mixin OutputOptions output,
            @Option(names = "--votes", required = true, paramLabel = "FILE", description = "All members' votes.")
                    Path votes,
            @Parameters(paramLabel = "FILE", description = "A charter.") String file) {
        Charter charter = charter(file);
        List<WeightedVote> cast = VotesFile.read(votes, charter, output::progress);
        Amount all = weight(cast, vote -> true);
        Count count = charter.procedure() instanceof Procedure.Approval ? approvals(cast) : runOff(cast);
        boolean adopted = charter.procedure().adopts(count, all);
        output.print(new Report()
                .with("decision", adopted ? "alternative " + count.winner() : "none")
                .with("for", share(count.support(), all))
                .with("against", share(count.against(), all))
                .with("abstained", share(count.abstained(), all))
                .with("weaknesses", weaknesses(charter, cast, all)));
        return 0;
    }

    private static String share(Amount part, Amount all) {
        return Unit.SHARE.write(
                all.isZero()
                        ? 0
                        : part.units()
                                .multiply(BigInteger.valueOf(Law.WHOLE))
                                .divide(all.units())
                                .longValueExact());
    }

    private static Count runOff(List<WeightedVote> cast) {
        int alternatives =
                cast.stream().flatMap(vote -> vote.ranking().stream()).reduce(1, Math::max);
        var piles = new TreeMap<String, Amount>();
        cast.forEach(vote -> piles.merge(Count.pile(vote.ranking()), vote.weight(), Amount::plus));
        return Count.of(piles, alternatives);
    }

    /** CHARTER-09: each listed proposal gets a member's whole weight, and the most approved one competes with 0. */
    private static Count approvals(List<WeightedVote> cast) {
        IntFunction<Amount> approval =
                number -> weight(cast, vote -> vote.ranking().contains(number));
        int leading = 1;
        for (int number = 2; number <= Count.MAX_ALTERNATIVES; number++) {
            if (!approval.apply(leading).covers(approval.apply(number))) {
                leading = number;
            }
        }
        return new Count(
                leading,
                approval.apply(leading),
                approval.apply(0),
                weight(cast, vote -> vote.ranking().isEmpty()));
    }

    private static Amount weight(List<WeightedVote> cast, Predicate<WeightedVote> counts) {
        return cast.stream().filter(counts).map(WeightedVote::weight).reduce(Amount.ZERO, Amount::plus);
    }

    /** How few could decide if the others stayed away, how few could stop all others, and what that would take. */
    private static List<Report> weaknesses(Charter charter, List<WeightedVote> cast, Amount all) {
        List<Report> found = new ArrayList<>();
        found.add(new Report()
                .with("what", "fewest who decide if the others stay away")
                .with("value", fewest(cast, all, weight -> decides(charter, weight, all))));
        found.add(new Report()
                .with("what", "fewest who stop what all others want")
                .with("value", fewest(cast, all, weight -> stops(charter, weight, all))));
        long alone = cast.stream()
                .filter(vote -> decides(charter, vote.weight(), all))
                .count();
        found.add(new Report().with("what", "members who can decide alone").with("value", alone));
        charter.veto()
                .ifPresent(veto -> found.add(new Report()
                        .with("what", "holders to buy for a veto")
                        .with("value", veto.needed() + " of " + veto.holders().size())));
        return found;
    }

    /** How many of the heaviest members it takes until their weight is enough. */
    private static String fewest(List<WeightedVote> cast, Amount all, Predicate<Amount> enough) {
        List<WeightedVote> heaviest = cast.stream()
                .sorted(Comparator.comparing(WeightedVote::weight).reversed())
                .toList();
        Amount sum = Amount.ZERO;
        int few = 0;
        while (few < heaviest.size() && !enough.test(sum)) {
            sum = sum.plus(heaviest.get(few++).weight());
        }
        if (!enough.test(sum)) {
            return "not even all " + cast.size();
        }
        return few + " of " + cast.size() + ", with " + share(sum, all);
    }

    private static boolean stops(Charter charter, Amount weight, Amount all) {
        return !charter.procedure().adopts(new Count(1, all.minus(weight), weight, Amount.ZERO), all);
    }

    private static boolean decides(Charter charter, Amount weight, Amount all) {
        return charter.procedure().adopts(new Count(1, weight, Amount.ZERO, Amount.ZERO), all);
    }
}
