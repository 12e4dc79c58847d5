package computer.autonet.cli.governance;

import computer.autonet.base.ProcessId;
import computer.autonet.port.llm.Writer;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The output of {@code proposal summary}, {@code explain} and {@code ask}.
 *
 * @param writer opens the language model, which can take long
 */
record AssistantReports(Supplier<Writer> writer, String model) {
    Report summary(ProcessId proposal, ProposalState.Put put) {
        SortedMap<Long, String> remarks = visibleRemarks(put);
        if (remarks.isEmpty()) {
            throw CliException.users("NO_REMARKS", "the proposal has no comments", "add one with proposal discuss");
        }
        String title = put.motion().title();
        return written(proposal, title, CitedSummary.of(writer.get(), title, remarks), "summary", "remarks");
    }

    Report explanation(ProcessId proposal, Motion motion) {
        SortedMap<Long, String> facts = ProposalFacts.of(motion);
        var explained = CitedSummary.explaining(writer.get(), motion.title(), facts);
        List<Report> listed = new ArrayList<>();
        facts.forEach(
                (number, fact) -> listed.add(new Report().with("number", number).with("fact", fact)));
        return written(proposal, motion.title(), explained, "in plain words", "facts")
                .with("facts", listed);
    }

    Report answer(ProcessId proposal, ProposalSources sources, String question) {
        return CitedAnswer.of(writer.get(), sources, question).addTo(heading(proposal, sources.title()));
    }

    static SortedMap<Long, String> visibleRemarks(ProposalState.Put put) {
        var remarks = new TreeMap<Long, String>();
        put.remarks().forEach((number, remark) -> {
            if (remark.hidden().isEmpty()) {
                remarks.put(number, remark.text());
            }
        });
        return remarks;
    }

    private Report heading(ProcessId proposal, String title) {
        return new Report().with("proposal", proposal).with("title", title).with("by", model);
    }

    private Report written(ProcessId proposal, String title, CitedSummary text, String name, String sources) {
        return heading(proposal, title)
                .with("left out", text.dropped() + " that say what nobody said, or not who did")
                .with(
                        name,
                        text.sentences().stream()
                                .map(sentence -> new Report()
                                        .with("sentence", sentence.text())
                                        .with(
                                                sources,
                                                sentence.remarks().stream()
                                                        .map(String::valueOf)
                                                        .collect(Collectors.joining(" "))))
                                .toList());
    }
}
