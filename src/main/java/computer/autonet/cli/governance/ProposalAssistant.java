package computer.autonet.cli.governance;

import computer.autonet.base.Causes;
import computer.autonet.base.LruMap;
import computer.autonet.port.llm.Writer;
import computer.autonet.port.llm.Writers;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.support.DaemonThreads;
import computer.autonet.terminal.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** Has the user's language model explain proposals and summarise their discussions, in the background and one at a time. Thread-safe. */
public final class ProposalAssistant {
    private static final int KEPT = 32;

    private record Material(String title, SortedMap<Long, String> facts, SortedMap<Long, String> remarks) {}

    private final Writer writer;
    private final String model;
    private final Map<Material, CompletableFuture<Report>> answers = new LruMap<>(KEPT);

    public ProposalAssistant(WriterOptions options, Writers writers) {
        this.writer = options.open(writers);
        this.model = options.model;
    }

    /** Returns at once, with {@code pending} until the text is written. A failure is reported once, and then tried again. */
    synchronized Report read(ProposalState.Put put) {
        var material = new Material(
                put.motion().title(), ProposalFacts.of(put.motion()), ProposalCommands.visibleRemarks(put));
        CompletableFuture<Report> answer = answers.get(material);
        if (answer == null && answers.values().stream().allMatch(CompletableFuture::isDone)) {
            answers.put(
                    material,
                    CompletableFuture.supplyAsync(
                            () -> write(material), work -> DaemonThreads.start("assistant", work)));
        }
        if (answer == null || !answer.isDone()) {
            return new Report().with("model", model).with("pending", true);
        }
        try {
            return answer.join();
        } catch (CompletionException e) {
            answers.keySet().remove(material);
            return new Report()
                    .with("model", model)
                    .with("failure", String.valueOf(Causes.of(e).getMessage()));
        }
    }

    private Report write(Material material) {
        List<Report> sentences =
                new ArrayList<>(rows(CitedSummary.explaining(writer, material.title(), material.facts()), "fact"));
        if (!material.remarks().isEmpty()) {
            sentences.addAll(rows(CitedSummary.of(writer, material.title(), material.remarks()), "comment"));
        }
        return new Report().with("model", model).with("sentences", sentences);
    }

    private static List<Report> rows(CitedSummary summary, String source) {
        return summary.sentences().stream()
                .map(sentence -> new Report()
                        .with("text", sentence.text())
                        .with(
                                "sources",
                                sentence.remarks().stream()
                                        .map(number -> source + " " + number)
                                        .collect(Collectors.joining(", "))))
                .toList();
    }
}
