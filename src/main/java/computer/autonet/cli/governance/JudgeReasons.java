package computer.autonet.cli.governance;

import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.JudgeNote;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Reasoning;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Reads the reasons of language-model judges from the transcripts of their revealed votes. A judge writes its own transcript, so a
 * reason is untrusted text.
 *
 * @param reader the key that decrypts the transcripts of a private trial
 */
public record JudgeReasons(Session session, Optional<SigningKey> reader) {
    /** A judge can name a blob that nobody has, which must not hold up a command or a page. */
    private static final long FETCH_MILLIS = 5_000;

    /**
     * A judge's revealed vote.
     *
     * @param round from 1
     * @param transcript empty if it cannot be fetched or decrypted
     */
    public record Vote(
            ProcessId trial, int round, JurySeat seat, String ruling, Optional<byte[]> transcript, boolean encrypted) {
        /** What a judge writes if it votes without asking its model. */
        Optional<String> note() {
            return transcript
                    .filter(content -> content.length <= JudgeNote.MAX_BYTES)
                    .flatMap(JudgeNote::decode);
        }

        Optional<String> reason() {
            return note().or(() -> transcript.flatMap(JudgeTranscript::parse).map(JudgeTranscript::reason))
                    .filter(text -> !text.isBlank());
        }

        /** Why there is no reason to show. */
        String absence() {
            if (transcript.isPresent()) {
                return "its transcript holds only the vote";
            }
            return encrypted
                    ? "its transcript is encrypted to the parties and jurors"
                    : "its transcript cannot be fetched";
        }

        Report row() {
            Optional<String> reason = reason();
            return new Report()
                    .with("trial", trial)
                    .with("round", round)
                    .with("judge", seat.juror())
                    .with("vote", ruling)
                    .with("reason", reason)
                    .with("note", reason.isPresent() ? Optional.empty() : Optional.of(absence()));
        }
    }

    /** Without a key. */
    public JudgeReasons(Session session) {
        this(session, Optional.empty());
    }

    /** Adds the table {@code reasons}, if there are any votes. */
    static Report add(Report report, List<Vote> votes) {
        return votes.isEmpty()
                ? report
                : report.with("reasons", votes.stream().map(Vote::row).toList());
    }

    List<Vote> of(ProcessId id, TrialState.Opened trial) {
        List<CompletableFuture<Optional<byte[]>>> fetches = new ArrayList<>();
        trial.panels().stream()
                .flatMap(panel -> panel.seats().stream())
                .forEach(seat ->
                        seat.reasoning().map(Reasoning::transcript).ifPresent(blob -> fetches.add(fetch(blob))));
        List<Vote> votes = new ArrayList<>();
        for (int round = 0; round < trial.panels().size(); round++) {
            for (JurySeat seat : trial.panels().get(round).seats()) {
                if (seat.reasoning().isPresent()) {
                    Optional<byte[]> stored = session.client().timer().await(fetches.get(votes.size()));
                    boolean encrypted = trial.matter().confidential() && stored.isPresent();
                    votes.add(new Vote(
                            id,
                            round + 1,
                            seat,
                            JuryCommands.vote(trial, seat),
                            encrypted ? stored.flatMap(this::decrypt) : stored,
                            encrypted));
                }
            }
        }
        return votes;
    }

    /** The trials that a court has not archived (COURT-10), oldest first. Nothing at a court of people. */
    static Stream<Docket> recentDockets(Session session, ProcessId court) {
        return session.created(court, CourtState.Founded.class).stream()
                .filter(state -> state.terms().models() > 0)
                .flatMap(state -> state.trials().values().stream());
    }

    private CompletableFuture<Optional<byte[]>> fetch(BlobId blob) {
        return session.client()
                .timer()
                .within(
                        FETCH_MILLIS,
                        session.client()
                                .getBlob(blob, JudgeTranscript.MAX_BYTES)
                                .toCompletableFuture())
                .thenApply(Optional::of)
                .exceptionally(unavailable -> Optional.empty());
    }

    private Optional<byte[]> decrypt(byte[] sealed) {
        if (reader.isEmpty()) {
            return Optional.empty();
        }
        var keys = SealedContent.with(session.await(Readers.own(session.client(), reader.get())));
        var plain = new ByteArrayOutputStream();
        try {
            return SealedContent.open(new ByteArrayInputStream(sealed), plain, keys)
                    ? Optional.of(plain.toByteArray())
                    : Optional.empty();
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }
}
