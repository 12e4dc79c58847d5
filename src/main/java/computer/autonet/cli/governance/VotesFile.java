package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Tables;
import computer.autonet.codec.StrictJson;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The votes of {@code charter simulate}, weighed as the charter's electorate weighs them (CLI-14). */
final class VotesFile {
    private static final Set<String> FIELDS = Set.of("member", "weight", "organisations", "ranking");

    /** One member's vote with its effective weight. */
    record WeightedVote(Amount weight, List<Integer> ranking) {}

    private final Charter charter;
    private final List<StrictJson> rows;
    private final Consumer<String> warnings;

    private VotesFile(Charter charter, List<StrictJson> rows, Consumer<String> warnings) {
        this.charter = charter;
        this.rows = rows;
        this.warnings = warnings;
    }

    /** @param warnings receives a line for each part of the file that does not count under this charter */
    static List<WeightedVote> read(Path file, Charter charter, Consumer<String> warnings) {
        try {
            String json = TextFile.readJson(file, TextFile.MAX_BYTES, "a list of votes");
            return new VotesFile(charter, StrictJson.read(json).items(), warnings).votes();
        } catch (IllegalArgumentException e) {
            throw CliException.users(
                    "VOTES_INVALID",
                    file + ": " + e.getMessage(),
                    "write one vote for each member, as charter simulate --help describes");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<WeightedVote> votes() {
        Set<String> members = new HashSet<>();
        for (StrictJson row : rows) {
            if (!members.add(member(row.object(FIELDS)))) {
                throw row.wrong(member(row) + " votes twice");
            }
        }
        Function<StrictJson, Amount> weight = weights();
        return rows.stream()
                .map(row -> new WeightedVote(weight.apply(row), ranking(row)))
                .filter(vote -> !vote.weight().isZero())
                .toList();
    }

    private static String member(StrictJson row) {
        return row.field("member")
                .orElseThrow(() -> row.wrong("a vote has no member"))
                .string()
                .strip();
    }

    private Function<StrictJson, Amount> weights() {
        boolean jurors = charter.procedure() instanceof Procedure.Jury;
        if (!jurors && charter.electorate() instanceof Electorate.Members federation) {
            warnIfPresent("weight", "each organisation's members share its vote");
            return federated(federation.organisations().size());
        }
        warnIfPresent("organisations", "members vote for themselves");
        Optional<Deposit> deposit = charter.electorate().locks();
        if (jurors || deposit.isEmpty()) {
            warnIfPresent("weight", "all votes are equal");
            return row -> Electorate.VOICE;
        }
        if (!anyHas("weight")) {
            warnings.accept("no vote has a weight, so all members are taken to lock the same amount");
            return row -> Electorate.VOICE;
        }
        return row -> staked(row, deposit.get());
    }

    private boolean anyHas(String field) {
        return rows.stream().anyMatch(row -> row.field(field).isPresent());
    }

    private void warnIfPresent(String field, String why) {
        if (anyHas(field)) {
            warnings.accept("'" + field + "' is ignored: under this charter " + why);
        }
    }

    private Amount staked(StrictJson row, Deposit deposit) {
        Amount locked = row.field("weight")
                .orElseThrow(() -> row.wrong(member(row) + " has no weight, and others have one"))
                .as(deposit.asset()::parseAmount);
        if (!locked.covers(deposit.least())) {
            warnings.accept(member(row) + " is not counted: a member locks at least "
                    + deposit.asset().describe(deposit.least()));
            return Amount.ZERO;
        }
        return charter.electorate().weight(locked);
    }

    /** CHARTER-10: a member of several organisations has the largest of its shares. */
    private Function<StrictJson, Amount> federated(int inCharter) {
        if (inCharter == 1 && !anyHas("organisations")) {
            return row -> Electorate.VOICE;
        }
        Map<String, Integer> sizes = new HashMap<>();
        rows.stream().flatMap(VotesFile::organisations).forEach(name -> sizes.merge(name, 1, Integer::sum));
        if (sizes.size() != inCharter) {
            throw new IllegalArgumentException("the charter has " + Plural.count(inCharter, "organisation")
                    + ", and the votes name " + sizes.size());
        }
        return row -> Electorate.Members.share(organisations(row)
                .mapToInt(name -> Tables.at(sizes, name))
                .min()
                .orElseThrow(() -> row.wrong(member(row) + " has no organisations")));
    }

    private static Stream<String> organisations(StrictJson row) {
        return row.items("organisations").stream().map(StrictJson::string).distinct();
    }

    private List<Integer> ranking(StrictJson row) {
        boolean yesOrNo = charter.procedure() instanceof Procedure.Jury;
        int alternatives = yesOrNo ? 1 : Count.MAX_ALTERNATIVES;
        List<Integer> ranking = row.items("ranking").stream()
                .map(choice -> choice.as(Parse::number))
                .toList();
        if (!Count.isRanking(ranking, alternatives)) {
            throw row.wrong(ranking + " is not a ranking of 0 to " + alternatives);
        }
        return ranking;
    }
}
