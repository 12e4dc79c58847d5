package computer.autonet.cli.governance;

import computer.autonet.codec.StrictJson;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds the fields of a charter file that its electorate or procedure would not use (CLI-13). */
final class IgnoredCharterFields {
    /** Fields that replace the vote; the first that is present selects the procedure. */
    private static final List<String> PROCEDURES = List.of("court", "signatures", "approval");

    private static final Set<String> ELECTORATES = Set.of("stakers", "named", "people", "staking-people", "members");

    private IgnoredCharterFields() {}

    /**
     * Describes the first such field. A field that only an override has made obsolete is accepted: that is how a built-in
     * charter is adapted.
     *
     * @param merged the file with its overrides
     */
    static Optional<String> find(StrictJson file, StrictJson merged, Set<String> overridden) {
        return merged.fields().keySet().stream()
                .sorted()
                .filter(field ->
                        overridden.contains(field) || obstacle(file, field).isPresent())
                .flatMap(field -> obstacle(merged, field).map(why -> field + " has no effect " + why).stream())
                .findFirst();
    }

    private static Optional<String> obstacle(StrictJson charter, String field) {
        Optional<String> procedure =
                PROCEDURES.stream().filter(charter.fields()::containsKey).findFirst();
        Optional<String> replaced =
                procedure.filter(other -> !other.equals(field)).map(other -> "beside " + other);
        return switch (field) {
            case "asset", "least" -> electorate(charter, "stakers", "staking-people");
            case "registrars" ->
                electorate(charter, "people", "staking-people").filter(why -> hasEntries(charter, field));
            case "organisations" -> electorate(charter, "members").filter(why -> hasEntries(charter, field));
            case "discussion", "voting", "steady", "quorum", "threshold", "signatures", "approval" -> replaced;
            case "delegation", "debate" -> replaced.filter(why -> !charter.field(field, "", "false"::equals));
            case "within" -> unless(procedure.isPresent(), "without court, signatures or approval");
            case "veto-needed", "veto-immune" -> unless(hasEntries(charter, "veto"), "without holders in veto");
            case "spending-period" -> unless(charter.field("spending").isPresent(), "without spending");
            default -> Optional.empty();
        };
    }

    /** An unknown electorate is an error of its own. */
    private static Optional<String> electorate(StrictJson charter, String... usingIt) {
        String electorate = charter.field("electorate", "", Function.identity());
        return unless(
                List.of(usingIt).contains(electorate) || !ELECTORATES.contains(electorate),
                "where the electorate is " + electorate);
    }

    private static boolean hasEntries(StrictJson charter, String field) {
        return charter.field(field)
                .filter(list -> list.isString()
                        ? !list.string().isBlank()
                        : !list.items().isEmpty())
                .isPresent();
    }

    private static Optional<String> unless(boolean applies, String why) {
        return applies ? Optional.empty() : Optional.of(why);
    }
}
