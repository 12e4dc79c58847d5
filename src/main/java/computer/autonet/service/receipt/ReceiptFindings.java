package computer.autonet.service.receipt;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.client.market.SignedAnswer;
import computer.autonet.service.proof.ReceiptModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Collects what a check has shown, and words its limits (RECEIPT-03). */
final class ReceiptFindings {
    final List<String> shown = new ArrayList<>();
    final List<String> unchecked = new ArrayList<>();
    final List<String> notShown = new ArrayList<>();
    long rows;

    private final ReceiptModel model;
    private final Set<Hash> providers = new TreeSet<>();
    private final Set<Hash> networks = new TreeSet<>();

    ReceiptFindings(ReceiptModel model) {
        this.model = model;
    }

    void add(SignedAnswer answer) {
        providers.add(answer.provider());
        networks.add(answer.network());
    }

    /** What the providers have named as the source of their answers. */
    String subject() {
        return model.round()
                .map(round -> "round " + round.number() + " of " + round.project())
                .orElse("this model");
    }

    /** At a project's market the parameters are the buyer's claim, so a difference alone blames nobody. */
    String falseRow(String row) {
        return model.round().isEmpty()
                ? "the provider signed a false row: the model gives another output for " + row
                : "these parameters give another output for " + row + "; the provider signed only " + subject()
                        + ", so it is at fault only if model show lists them for that round";
    }

    /** An embedding model reads the descriptions of choices, and not their names. */
    void noteChoices(JsonNode options) {
        if (!model.function().generates() && !options.path("describe").isEmpty()) {
            notShown.add("which choice each description stands for, which is the buyer's claim");
        }
    }

    ReceiptVerdict fails(String problem) {
        return new ReceiptVerdict(
                Optional.of(problem), model, 0, Set.of(), Set.of(), false, List.of(), List.of(), List.of());
    }

    ReceiptVerdict holds(Optional<ReceiptFunction> recomputed) {
        if (recomputed.isPresent()) {
            shown.add("the model with this hash gives the same bytes on this machine's CPU");
        } else {
            unchecked.add(0, "that the model really gives this output; --recompute checks all that is listed here");
        }
        model.name().ifPresent(name -> {
            if (recomputed.filter(ReceiptFunction::hasItsName).isPresent()) {
                shown.add(name + " has this hash");
            } else {
                unchecked.add("that " + name + " has this hash; the name is the buyer's claim");
            }
        });
        model.round()
                .ifPresent(round -> notShown.add("that these parameters are round " + round.number() + " of "
                        + round.project() + ", which is what the provider signed; compare them with model show"));
        notShown.add("who holds a provider's key, whether it had a stake or was paid, and when it signed;"
                + " anybody can sign with a key of their own");
        return new ReceiptVerdict(
                Optional.empty(), model, rows, providers, networks, recomputed.isPresent(), shown, unchecked, notShown);
    }
}
