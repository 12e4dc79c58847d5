package computer.autonet.cli.governance;

import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.terminal.Report;
import java.util.List;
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

    private static Stream<String> lines(Measure measure) {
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
        }
        return measure instanceof Measure.Entrust entrust
                ? Stream.of("holder " + entrust.lock().holder())
                : Stream.empty();
    }
}
