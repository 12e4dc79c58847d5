package computer.autonet.service.migrate;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.terminal.Program;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A project of the earlier network: its published models, and the command that creates it again (MIGRATE-06). */
final class LegacyProject {
    private static final List<String> PHASES = List.of("propose", "commit", "reveal", "seal", "open", "aggregate");

    private final Hash owner;
    private final LegacyMessage terms;
    private final List<BlobId> models = new ArrayList<>();
    private final Set<Hash> proposers = new TreeSet<>();
    private boolean complete;

    /** @param creation the command that creates the project, or the event that records it */
    LegacyProject(LegacyMessage creation) {
        this.owner = creation.hash("owner");
        this.terms = creation.get("terms");
        models.add(new BlobId(terms.hash("initial_model")));
    }

    void apply(String type, LegacyMessage event) {
        switch (type) {
            case "attempt_ended" ->
                event.get("summary").optionalHash("model").map(BlobId::new).ifPresent(models::add);
            case "joined" -> proposer(event).ifPresent(proposers::add);
            case "left" -> proposer(event.get("member")).ifPresent(proposers::remove);
            case "completed" -> complete = true;
            default -> {
                // A round in progress is not continued.
            }
        }
    }

    private static Optional<Hash> proposer(LegacyMessage member) {
        return member.text("role").equals("ROLE_PROPOSER") ? Optional.of(member.hash("identity")) : Optional.empty();
    }

    Hash owner() {
        return owner;
    }

    /** By round; the initial model is at index 0. */
    List<BlobId> models() {
        return List.copyOf(models);
    }

    long roundsLeft() {
        return complete ? 0 : terms.number("rounds") - (models.size() - 1);
    }

    /** The earlier release had one held-out set a round and never shared solvers' data, so the command asks for the same. */
    String command(String signer, Amount escrow) {
        LegacyMessage recipe = terms.get("recipe");
        long phaseMillis = PHASES.stream()
                .mapToLong(phase -> terms.get("phases").number(phase + "_millis"))
                .max()
                .orElseThrow();
        return Program.called() + " project create " + signer
                + " --name=" + shellWord(terms.text("name"))
                + " --model=" + shellWord(recipe.text("model"))
                + " --dataset " + recipe.number("rows") + "x" + recipe.number("cols") + "x" + recipe.number("classes")
                + flags(recipe, "seed", "steps", "batch", "learning_rate_micros")
                + flags(terms, "solvers", "coordinators", "attempts")
                + " --phase-seconds "
                + BigDecimal.valueOf(phaseMillis, 3).stripTrailingZeros().toPlainString()
                + " --private-data --truths 1"
                + proposers.stream().map(proposer -> " --proposer " + proposer).collect(Collectors.joining())
                + " --rounds " + roundsLeft() + " --reward " + terms.amount("reward")
                + (escrow.isZero() ? "" : " --fund " + escrow);
    }

    private static String flags(LegacyMessage message, String... fields) {
        return Stream.of(fields)
                .map(field -> " --" + field.replace('_', '-') + " " + message.number(field))
                .collect(Collectors.joining());
    }

    /** Another user chose this text, and it is printed to a terminal and pasted into a shell. */
    private static String shellWord(String text) {
        return Program.word(text.replaceAll("[\\p{Cc}\\p{Cf}]", " "));
    }
}
