package computer.autonet.protocol.proposal;

import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectCommand;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A motion as judges read it. The text is logged, so its wording must not change. */
public final class MotionText {
    private MotionText() {}

    /** The measures come first, so that a long or harmless text cannot hide what the proposal does. */
    public static String of(List<Alternative> alternatives, String text, Law law) {
        return alternatives.stream()
                        .map(alternative -> "Alternative '" + alternative.text() + "': "
                                + joined(
                                        alternative.measures(),
                                        measure -> aboutProject(measure, law).orElseGet(() -> describe(measure)))
                                + "\n")
                        .collect(Collectors.joining())
                + "\n" + text;
    }

    private static <T> String joined(Collection<T> items, Function<T, String> text) {
        return items.isEmpty() ? "nothing" : items.stream().map(text).collect(Collectors.joining("; "));
    }

    private static String lawChanges(Map<String, Long> changes) {
        return joined(changes.entrySet(), change -> change.getKey() + " = " + change.getValue());
    }

    /** DAO-14. */
    private static Optional<String> aboutProject(Measure measure, Law law) {
        if (!(measure instanceof Measure.Entrust entrust) || !RulesFeature.ORGANISATION_PROJECTS.isEnacted(law)) {
            return Optional.empty();
        }
        AccountCommand.Lock lock = entrust.lock();
        var act = lock.act().orElse(null);
        if (act instanceof ProjectCommand.Found found) {
            return Optional.of("pay " + lock.asset().describe(lock.amount()) + " to train the model '"
                    + found.terms().name() + "'");
        } else if (act instanceof ProjectCommand.Close) {
            return Optional.of("close " + lock.holder().brief());
        }
        return act instanceof ProjectCommand.Resume
                ? Optional.of("resume " + lock.holder().brief())
                : Optional.empty();
    }

    private static String describe(Measure measure) {
        if (measure instanceof Measure.Pay pay) {
            return joined(
                    pay.payments(),
                    payment -> "pay " + pay.asset().describe(payment.amount()) + " to "
                            + payment.owner().brief());
        } else if (measure instanceof Measure.ChangeLaw law) {
            return "change in the law: " + lawChanges(law.changes());
        } else if (measure instanceof Measure.Ratify ratify) {
            return "amend the constitution: " + ratify.title() + ": " + ratify.text() + "; change in the law: "
                    + lawChanges(ratify.changes())
                    + ratify.governor()
                            .map(governor -> "; let " + governor.brief() + " govern")
                            .orElse("")
                    + ratify.court()
                            .map(court -> "; let " + court.brief() + " judge")
                            .orElse("");
        } else if (measure instanceof Measure.Entrust entrust) {
            return "lock " + entrust.lock().asset().describe(entrust.lock().amount()) + " for "
                    + entrust.lock().holder().brief();
        } else if (measure instanceof Measure.Instruct instruct) {
            return "tell " + instruct.program().brief() + ": "
                    + joined(instruct.tags(), tag -> tag.name() + " = " + tag.value()) + "; "
                    + new String(instruct.data().toArray(), StandardCharsets.US_ASCII);
        } else if (measure instanceof Measure.Admit admit) {
            return "admit " + admit.member().brief();
        } else if (measure instanceof Measure.Expel expel) {
            return "expel " + expel.member().brief();
        }
        return measure instanceof Measure.Replace replace
                ? "replace " + replace.member().brief() + " by " + replace.by().brief()
                : "replace the charter";
    }
}
