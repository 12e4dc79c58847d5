package computer.autonet.cli.governance;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.JudgeNote;
import computer.autonet.client.Readers;
import computer.autonet.client.SealedContent;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.proposal.ProposalReview;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Reasoning;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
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
    private static final long MAX_TRANSCRIPT_BYTES = 4 << 20;
    private static final int MAX_REASON = 1_000;

    /** A judge can name a blob that nobody has, which must not hold up a command or a page. */
    private static final long FETCH_MILLIS = 5_000;

    /**
     * A judge's revealed vote.
     *
     * @param round from 1
     * @param transcript empty if it cannot be fetched or decrypted
     */
    record Vote(
            ProcessId trial, int round, JurySeat seat, String ruling, Optional<byte[]> transcript, boolean encrypted) {
        Identity judge() {
            return seat.juror();
        }

        Optional<String> reason() {
            return transcript
                    .flatMap(content -> JudgeNote.decode(content).or(() -> Optional.<String>empty()))
                    .filter(text -> !text.isBlank())
                    .map(text -> text.length() > MAX_REASON ? text.substring(0, MAX_REASON) + "..." : text);
        }

        /** Why there is no reason to show. */
        String absence() {
            if (transcript.isPresent()) {
                return "its transcript has no reason";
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
                    .with("judge", judge())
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

    /** The votes of the judges who review or decide a proposal, also while their ruling can be appealed. */
    List<Vote> ofProposal(ProcessId proposal, ProposalState.Put put) {
        Charter charter = put.motion().charter();
        Optional<ProcessId> court =
                charter.procedure() instanceof Procedure.Jury jury ? Optional.of(jury.court()) : charter.judges();
        // The court may be busy, and a display need not wait for its next checkpoint.
        Session recent = session.at(Freshness.RECENT);
        return put.motion()
                .review()
                .map(ProposalReview::trial)
                .or(() -> court.stream()
                        .flatMap(id -> recentDockets(recent, id))
                        .filter(docket -> docket.proposal().equals(Optional.of(proposal)))
                        .map(Docket::trial)
                        .reduce((earlier, later) -> later))
                .flatMap(id -> recent.created(id, TrialState.Opened.class).map(trial -> of(id, trial)))
                .orElse(List.of());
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
                        session.client().getBlob(blob, MAX_TRANSCRIPT_BYTES).toCompletableFuture())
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
