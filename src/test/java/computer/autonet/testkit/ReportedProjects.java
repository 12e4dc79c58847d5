package computer.autonet.testkit;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.client.court.ProjectReports;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.TrialState;
import java.util.concurrent.CompletionStage;

/** Reports a project, and votes as its only juror. */
public final class ReportedProjects {
    public static final String STATEMENT = "It finds people for arrest, which breaks P3.";

    private ReportedProjects() {}

    /** Returns the trial. */
    public static ProcessId file(NetworkClient client, SigningKey reporter, ProcessId project) {
        return new ProjectReports(client).file(reporter, project, STATEMENT).trial();
    }

    /** Commits and reveals a vote, once the hearing is over. */
    public static void rule(NetworkClient client, SigningKey juror, ProcessId trial, int choice) {
        await(client, client.submit(juror, trial, JuryDuty.commit(juror, trial, read(client, trial), choice)));
        await(
                client,
                client.submit(
                        juror,
                        trial,
                        JuryDuty.reveal(juror, trial, read(client, trial)).orElseThrow()));
    }

    private static TrialState.Opened read(NetworkClient client, ProcessId trial) {
        return await(client, client.state(trial, TrialState.Opened.class)).orElseThrow();
    }

    private static <T> T await(NetworkClient client, CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
