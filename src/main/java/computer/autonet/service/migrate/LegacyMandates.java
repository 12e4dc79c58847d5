package computer.autonet.service.migrate;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.terminal.Program;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The mandates of one account, and the commands that grant them again (MIGRATE-06). */
final class LegacyMandates {
    /** @param under the number of the mandate that this one was delegated from; 0 if the owner granted it */
    private record Delegation(LegacyMessage terms, long under, Amount left) {}

    private final SortedMap<Long, Delegation> mandates = new TreeMap<>();

    void apply(String type, LegacyMessage event) {
        long number = event.number("number");
        switch (type) {
            case "mandate_granted" -> {
                if (event.number("under") >= number) {
                    throw new IllegalArgumentException("mandate " + number + " is delegated from a later one");
                }
                LegacyMessage terms = event.get("mandate");
                mandates.put(number, new Delegation(terms, event.number("under"), terms.amount("cap")));
            }
            case "mandate_spent" -> spend(number, event.amount("amount"));
            case "mandate_revoked" -> mandates.remove(number);
            default -> throw new IllegalStateException(type + " is not an event of a mandate");
        }
    }

    /** A payment counts against every mandate up the chain. */
    private void spend(long number, Amount amount) {
        Delegation mandate = mandates.get(number);
        if (mandate != null) {
            mandates.put(
                    number,
                    new Delegation(
                            mandate.terms(), mandate.under(), mandate.left().minus(amount.min(mandate.left()))));
            spend(mandate.under(), amount);
        }
    }

    /**
     * One row for each mandate that has not ended. Run in this order on a new account, the commands number the mandates from 1.
     *
     * @param signer gives the flags that sign with an address
     */
    List<MigrationResult.Mandate> renewals(Hash owner, long nowMillis, Function<Hash, String> signer) {
        record Renewed(int number, Hash holder, Amount cap) {}
        Map<Long, Renewed> renewed = new HashMap<>();
        List<MigrationResult.Mandate> rows = new ArrayList<>();
        mandates.forEach((number, mandate) -> {
            LegacyMessage terms = mandate.terms();
            Renewed parent = renewed.get(mandate.under());
            long untilMillis = terms.number("until_millis");
            if (untilMillis <= nowMillis || (mandate.under() != 0 && parent == null)) {
                return;
            }
            Amount cap = parent == null ? mandate.left() : mandate.left().min(parent.cap());
            long days = Math.min(
                    Integer.MAX_VALUE,
                    Math.max(1, Duration.ofMillis(untilMillis - nowMillis).toDays()));
            String command = Program.called() + " mandate grant "
                    + (parent == null
                            ? signer.apply(owner)
                            : signer.apply(parent.holder()) + " --for " + owner + " --under " + parent.number())
                    + " --to " + terms.hash("holder") + " --cap "
                    + terms.asset().write(cap) + " --days " + days + limits(terms);
            Optional<Instant> notBefore = Optional.of(terms.number("from_millis"))
                    .filter(from -> from > nowMillis)
                    .map(Instant::ofEpochMilli);
            rows.add(new MigrationResult.Mandate(owner, number, notBefore, command));
            renewed.put(number, new Renewed(rows.size(), terms.hash("holder"), cap));
        });
        return rows;
    }

    private static String limits(LegacyMessage terms) {
        return " --may "
                + String.join(",", terms.texts("rights"))
                        .replace("RIGHT_", "")
                        .toLowerCase(Locale.ROOT)
                        .replace("create_project", "create")
                + " --depth " + terms.number("depth")
                + (terms.asset().isAtn() ? "" : " --asset " + terms.asset())
                + terms.optionalHash("receiver")
                        .map(receiver -> " --only-to " + receiver)
                        .orElse("");
    }
}
