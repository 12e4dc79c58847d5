package computer.autonet.cli.governance;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.terminal.output.Report;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/** Does the work of {@code judge show --replay}. It runs models, which client commands cannot link to, so it is loaded as a service. */
public interface VoteReplayer {
    /**
     * @param reasons has the session, and the key for a private trial
     * @param model the name or folder of the judges' model; if empty, a model that their transcripts name is used, but never downloaded
     */
    record Request(
            JudgeReasons reasons,
            ProcessId id,
            TrialState.Opened trial,
            List<JudgeReasons.Vote> votes,
            Optional<String> model) {}

    static VoteReplayer load() {
        return ServiceLoader.load(VoteReplayer.class, VoteReplayer.class.getClassLoader())
                .findFirst()
                .orElseThrow();
    }

    /** Adds the findings to the report. True if a vote was confirmed, and every other replayable vote is confirmed or an abstention. */
    boolean replay(Request request, Report report, Consumer<String> progress);
}
