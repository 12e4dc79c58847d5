package computer.autonet.cli.governance;

import computer.autonet.base.Causes;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.Writer;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.support.DaemonThreads;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Has the user's language model explain proposals, summarise their discussions and answer questions, in the background and one at a
 * time. It has no key, so it cannot sign. Thread-safe.
 */
public final class ProposalAssistant {
    private static final int KEPT = 32;
    private static final int MAX_WAITING_QUESTIONS = 4;

    private record Material(String title, SortedMap<Long, String> facts, SortedMap<Long, String> remarks) {}

    private final Writer writer;
    private final String model;
    private final Map<Material, CompletableFuture<Report>> summaries = new LruMap<>(KEPT);
    private final Map<String, CompletableFuture<Report>> answers = new LruMap<>(KEPT);
    private CompletableFuture<?> lastJob = CompletableFuture.completedFuture(true);

    public ProposalAssistant(Writer writer, String model) {
        this.writer = writer;
        this.model = model;
    }

    /** Returns at once, with {@code pending} until the text is written. A failure is reported once, and then tried again. */
    synchronized Report read(ProposalState.Put put) {
        var material = new Material(
                put.motion().title(), ProposalFacts.of(put.motion()), AssistantReports.visibleRemarks(put));
        CompletableFuture<Report> summary = summaries.get(material);
        if (summary == null) {
            if (lastJob.isDone()) {
                summaries.put(material, enqueue(() -> write(material)));
            }
            return pending();
        }
        if (!summary.isDone()) {
            return pending();
        }
        if (summary.isCompletedExceptionally()) {
            summaries.keySet().remove(material);
        }
        return outcome(summary);
    }

    /** Returns at once, with the {@code id} for {@link #answer}. */
    public Report ask(Session session, ProcessId proposal, String question) {
        CitedAnswer.requireAskable(question);
        ProposalSources sources = ProposalSources.read(session, proposal);
        String id = UUID.randomUUID().toString();
        synchronized (this) {
            if (answers.values().stream().filter(answer -> !answer.isDone()).count() >= MAX_WAITING_QUESTIONS) {
                throw CliException.users(
                        "ASSISTANT_BUSY",
                        MAX_WAITING_QUESTIONS + " questions are waiting for the model",
                        "ask again when it has answered them");
            }
            answers.put(
                    id,
                    enqueue(() -> CitedAnswer.of(writer, sources, question).addTo(new Report().with("model", model))));
        }
        return new Report().with("id", id);
    }

    /** Returns at once, with {@code pending} until the answer is written. */
    public synchronized Report answer(String id) {
        CompletableFuture<Report> answer = answers.get(id);
        if (answer == null) {
            throw PersonalView.unavailable();
        }
        return answer.isDone() ? outcome(answer) : pending();
    }

    private CompletableFuture<Report> enqueue(Supplier<Report> job) {
        CompletableFuture<Report> result =
                lastJob.handleAsync((earlier, failure) -> job.get(), work -> DaemonThreads.start("assistant", work));
        lastJob = result;
        return result;
    }

    private Report pending() {
        return new Report().with("model", model).with("pending", true);
    }

    private Report outcome(CompletableFuture<Report> done) {
        try {
            return done.join();
        } catch (CompletionException e) {
            return new Report()
                    .with("model", model)
                    .with("failure", String.valueOf(Causes.of(e).getMessage()));
        }
    }

    /** An overlong discussion stays too long, so that failure is kept, beside the explanation. */
    private Report write(Material material) {
        var report = new Report().with("model", model);
        List<Report> sentences =
                new ArrayList<>(rows(CitedSummary.explaining(writer, material.title(), material.facts()), "fact"));
        try {
            if (!material.remarks().isEmpty()) {
                sentences.addAll(rows(CitedSummary.of(writer, material.title(), material.remarks()), "comment"));
            }
        } catch (JudgeException e) {
            if (e.reason() != JudgeException.Reason.CONTEXT_EXCEEDED) {
                throw e;
            }
            report.with(
                    "failure", "The discussion is too long for the model to summarise. Ask about one point instead.");
        }
        return report.with("sentences", sentences);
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
