package computer.autonet.cli.governance;

import computer.autonet.base.Kind;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.terminal.output.Report;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The parts of measures that their summary abbreviates. Anyone can make a key whose address has the same first digits as another. */
final class MeasureDetails {
    private MeasureDetails() {}

    static List<Report> of(Motion motion) {
        return IntStream.range(0, motion.alternatives().size())
                .boxed()
                .flatMap(index -> motion.alternatives().get(index).measures().stream()
                        .flatMap(MeasureDetails::lines)
                        .map(line -> new Report().with("alternative", index + 1).with("detail", line)))
                .toList();
    }

    static Stream<String> lines(Measure measure) {
        if (measure instanceof Measure.Pay pay) {
            return pay.payments().stream().map(payment -> "payee " + payment.owner());
        } else if (measure instanceof Measure.Admit admit) {
            return Stream.of("new member " + admit.member());
        } else if (measure instanceof Measure.Expel expel) {
            return Stream.of("removed member " + expel.member());
        } else if (measure instanceof Measure.Replace replace) {
            return Stream.of("removed member " + replace.member(), "new member " + replace.by());
        } else if (measure instanceof Measure.Amend amend) {
            return ProposalFacts.fields(amend.charter()).stream().map(field -> "new charter: " + field);
        } else if (measure instanceof Measure.Ratify ratify) {
            return Stream.of(
                            Optional.of("amendment '" + ratify.title() + "': " + ratify.text()),
                            Optional.of(ratify.changes())
                                    .filter(changes -> !changes.isEmpty())
                                    .map(changes -> "protocol parameters: " + LawCommands.describe(changes)),
                            ratify.governor()
                                    .map(id -> id.kind() == Kind.CONSTITUTION
                                            ? "the guardians govern again"
                                            : "new governor " + id),
                            ratify.court()
                                    .map(id -> id.kind() == Kind.CONSTITUTION
                                            ? "the constitution has no court any more"
                                            : "new court " + id))
                    .flatMap(Optional::stream);
        } else if (measure instanceof Measure.Instruct instruct
                && !instruct.data().isEmpty()) {
            return Stream.of("message: " + new String(instruct.data().toArray(), StandardCharsets.UTF_8));
        } else if (measure instanceof Measure.Entrust entrust
                && entrust.lock().act().orElse(null) instanceof ProjectCommand.Found found) {
            return TrainingMeasure.consequences(found.terms()).stream();
        }
        return measure instanceof Measure.Entrust entrust
                ? Stream.of("holder " + entrust.lock().holder())
                : Stream.empty();
    }
}
