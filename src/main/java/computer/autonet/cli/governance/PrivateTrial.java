package computer.autonet.cli.governance;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.court.PrivateEvidence;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.client.market.JuryDisclosure;
import computer.autonet.client.market.MarketClient;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.court.ReferredChallenge;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encrypts and decrypts the evidence of a private trial on the user's machine (TRIAL-07). */
record PrivateTrial(Session session, SigningKey key, ProcessId id, TrialState.Opened state) {
    /** Longer exhibits are left to blob get. */
    private static final long MOST_BYTES = 64 << 20;

    /** Others can encrypt to somebody only when it has a key for that. */
    static void register(Session session, SigningKey key) {
        session.await(Readers.missing(session.client(), key))
                .ifPresent(registration ->
                        session.submit(key, session.account(key.identity().address()), registration));
    }

    /** Text and file are exhibits of their own. */
    Report bring(String text, Optional<ExhibitFiles.Attachment> file) {
        register(session, key);
        List<Bytes> parties =
                session.await(Readers.keys(session.client(), state.matter().parties()));
        Receipt receipt = bring(text.getBytes(StandardCharsets.UTF_8), false, parties);
        if (file.isPresent()) {
            receipt = bring(file.get().content(), file.get().image(), parties);
        }
        return Reports.applied(receipt)
                .with("encrypted to", Plural.count(parties.size(), "reader"))
                .with(
                        "next",
                        Program.called() + " jury disclose " + id.brief()
                                + " --as NAME during the commit phase, or they cannot read it");
    }

    private Receipt bring(byte[] exhibit, boolean image, List<Bytes> parties) {
        BlobId blob = session.await(session.client().putBlob(key, SealedContent.seal(exhibit, parties)));
        return session.submit(key, id, new TrialCommand.Submit("", Optional.of(blob), image));
    }

    Report disclose() {
        if (state.stage() != Stage.SEALING) {
            throw CliException.users(
                    "WRONG_PHASE",
                    JuryCommands.stage(state),
                    "run it during the commit phase, and again after each appeal");
        }
        List<Hash> jurors = state.panel().seats().stream()
                .map(seat -> seat.juror().address())
                .toList();
        List<Bytes> readers = session.await(Readers.keys(session.client(), jurors));
        if (readers.isEmpty()) {
            throw CliException.users(
                    "KEY_MISSING",
                    "none of the jurors has a registered encryption key",
                    "let them run " + Program.called() + " key register --use encryption --as NAME");
        }
        Optional<ReferredChallenge> challenge = !state.evidence().isEmpty()
                ? Optional.empty()
                : session.await(session.client()
                                .at(Freshness.NEXT)
                                .state(state.matter().court(), CourtState.Founded.class))
                        .map(court -> court.trials().get(state.matter().number()))
                        .flatMap(Docket::challenge);
        if (challenge.isPresent()) {
            return discloseAnswer(challenge.get().subject(), jurors.size());
        }
        byte[] keys = evidence().keysFor(readers);
        BlobId blob = session.await(session.client().putBlob(key, keys));
        return Reports.applied(session.submit(key, id, new TrialCommand.Disclose(blob)))
                .with("jurors who can read it", readers.size() + " of " + jurors.size());
    }

    /** MARKET-37: the challenge of an answer has no exhibits, and its evidence follows from a party's key. */
    private Report discloseAnswer(ProcessId market, int seats) {
        var disclosure = new JuryDisclosure(new MarketClient(session.client(), market), key, id);
        var unused = disclosure.step();
        if (disclosure.readers() == 0) {
            throw CliException.users(
                    "WRONG_PHASE",
                    "the jurors take no evidence now",
                    "run it in the first half of the commit phase, or challenge the answer again after this trial");
        }
        return new Report().with("trial", id).with("jurors who can read it", disclosure.readers() + " of " + seats);
    }

    private PrivateEvidence evidence() {
        return session.await(PrivateEvidence.read(session.client(), key, state, MOST_BYTES));
    }

    /** Writes each exhibit to a file of its own. */
    Report read(Path folder) throws IOException {
        Files.createDirectories(folder);
        List<Report> exhibits = new ArrayList<>();
        List<Optional<PrivateEvidence.Shown>> contents = evidence().exhibits();
        for (int number = 1; number <= contents.size(); number++) {
            Optional<PrivateEvidence.Shown> exhibit = contents.get(number - 1);
            Path file = folder.resolve("exhibit-" + number);
            if (exhibit.isPresent()) {
                OutputFile.write(file, draft -> {
                    OutputFile.makePrivate(Files.write(draft, exhibit.get().content()));
                    return draft;
                });
            }
            exhibits.add(new Report()
                    .with("party", state.evidence().get(number - 1).party())
                    .with("bytes", exhibit.map(shown -> shown.content().length))
                    .with("shown to all parties", exhibit.map(PrivateEvidence.Shown::toAll))
                    .with("file", exhibit.isPresent() ? file.toString() : "no party has shown it to you"));
        }
        return new Report().with("trial", id).with("evidence", exhibits);
    }
}
