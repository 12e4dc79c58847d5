package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.port.llm.Judge;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Evidence that only the parties and the drawn jurors of a trial read. */
class PrivateEvidenceTest extends Courtroom {
    /** One that remembers what it was told. */
    private record Listening(String model, List<String> heard) implements Judge {
        @Override
        public Judgement judge(Brief brief) {
            heard.addAll(brief.evidence());
            return new Judgement(1, Hash.digest(brief.question()), "what was said".getBytes(StandardCharsets.UTF_8));
        }
    }

    /** One that believes whoever says that it came. */
    private record Convinced(String model) implements Judge {
        @Override
        public Judgement judge(Brief brief) {
            boolean came = brief.evidence().stream().anyMatch(text -> text.endsWith("It came on Monday."));
            return new Judgement(came ? 1 : 2, Hash.digest(brief.question()), new byte[0]);
        }
    }

    private void register(int person) {
        act(
                person,
                account(person),
                AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, key(person), genesis.networkId(), 0));
    }

    /** Alice (0) and Bob (1) before four judges (2 to 5), of whom three are drawn. */
    private ProcessId privately() {
        for (int person = 0; person < 7; person++) {
            register(person);
        }
        var rulings = List.of(
                new Ruling("yes", Optional.of(key(1).identity().address())), new Ruling("no", Optional.empty()));
        var open = new CourtCommand.Claim("Is it done?", "I say no.", List.of(), rulings, FEE).inPrivate();
        lock(0, CourtCommand.Claim.PURPOSE, FEE.share(4, 1), open);
        assertThat(state().trials()).as("its text would be public").isEmpty();
        var claim = new CourtCommand.Claim("Is it done?", "", List.of(), rulings, FEE).inPrivate();
        lock(0, CourtCommand.Claim.PURPOSE, FEE.share(4, 1), claim);
        ProcessId trial = docket().trial();
        refused(Code.INVALID_ARGUMENT, 0, trial, new TrialCommand.Submit("Look at it", Optional.empty(), false));
        refused(Code.INVALID_ARGUMENT, 0, trial, new TrialCommand.Submit("", Optional.empty(), false));
        bring(0, trial, "Nothing came.");
        bring(1, trial, "It came on Monday.");
        return trial;
    }

    private void bring(int person, ProcessId trial, String text) {
        bring(person, trial, text, trial(trial).matter().parties());
    }

    private void bring(int person, ProcessId trial, String text, List<Hash> readers) {
        List<Bytes> parties =
                Readers.keys(client, readers).toCompletableFuture().join();
        byte[] sealed = SealedContent.seal(text.getBytes(StandardCharsets.UTF_8), parties);
        BlobId blob = client.putBlob(key(person), sealed).toCompletableFuture().join();
        act(person, trial, new TrialCommand.Submit("", Optional.of(blob), false));
    }

    private List<String> reads(int person, ProcessId trial) {
        return evidence(person, trial).exhibits().stream()
                .flatMap(Optional::stream)
                .map(exhibit -> new String(exhibit.content(), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void trial07OnlyPartiesAndTheDrawnJurorsReadThePrivateEvidence() throws IOException {
        List<String> heard = new ArrayList<>();
        Runnable judges = judges(Stream.of("a", "b", "c", "d")
                .map(model -> new Listening(model, heard))
                .toArray(Judge[]::new));
        ProcessId trial = privately();
        run(trial, () -> {}, Stage.SEALING);
        judges.run();
        assertThat(heard).as("jurors wait for the parties").isEmpty();

        assertThat(reads(0, trial)).containsExactly("Nothing came.", "It came on Monday.");
        List<Hash> jurors = trial(trial).panel().seats().stream()
                .map(seat -> seat.juror().address())
                .toList();
        byte[] keys = evidence(1, trial)
                .keysFor(Readers.keys(client, jurors).toCompletableFuture().join());
        BlobId ring = client.putBlob(key(1), keys).toCompletableFuture().join();
        refused(Code.NOT_AUTHORISED, 6, trial, new TrialCommand.Disclose(ring));
        act(1, trial, new TrialCommand.Disclose(ring));
        refused(Code.ALREADY_DONE, 1, trial, new TrialCommand.Disclose(ring));
        for (int person = 2; person < 7; person++) {
            boolean drawn = jurors.contains(key(person).identity().address());
            assertThat(reads(person, trial)).as("person %s", person).hasSize(drawn ? 2 : 0);
        }

        run(trial, judges, Stage.OVER);
        assertThat(heard).hasSize(6).anyMatch(text -> text.endsWith(": It came on Monday."));
        assertThat(trial(trial).ruling()).isEqualTo(1);
        BlobId transcript =
                trial(trial).panel().seats().get(0).reasoning().orElseThrow().transcript();
        assertThat(opens(0, transcript)).isTrue();
        assertThat(opens(person(trial(trial).panel().seats().get(2).juror()), transcript))
                .isTrue();
        assertThat(opens(6, transcript)).isFalse();
        refused(Code.WRONG_PHASE, 1, trial, new TrialCommand.Disclose(ring));
    }

    private boolean opens(int person, BlobId blob) throws IOException {
        byte[] sealed = client.getBlob(blob).toCompletableFuture().join();
        var plain = new ByteArrayOutputStream();
        boolean opened = SealedContent.open(
                new ByteArrayInputStream(sealed),
                plain,
                SealedContent.with(
                        Readers.own(client, key(person)).toCompletableFuture().join()));
        assertThat(plain.toString(StandardCharsets.UTF_8)).isEqualTo(opened ? "what was said" : "");
        return opened;
    }

    /** What only jurors are told nobody could answer; they know it. */
    @Test
    void trial07JurorsSeeWhatAPartyCannotRead() {
        List<String> heard = new ArrayList<>();
        Runnable judges = judges(new Listening("a", heard), new Listening("b", heard), new Listening("c", heard));
        ProcessId trial = privately();
        bring(0, trial, "He is a liar.", List.of(key(0).identity().address()));
        run(trial, () -> {}, Stage.SEALING);
        assertThat(reads(1, trial)).hasSize(2);
        List<Hash> jurors = trial(trial).panel().seats().stream()
                .map(seat -> seat.juror().address())
                .toList();
        byte[] keys = evidence(0, trial)
                .keysFor(Readers.keys(client, jurors).toCompletableFuture().join());
        act(
                0,
                trial,
                new TrialCommand.Disclose(
                        client.putBlob(key(0), keys).toCompletableFuture().join()));
        run(trial, judges, Stage.OVER);
        assertThat(heard).hasSize(9);
        assertThat(heard.stream().filter(text -> text.contains("another party cannot read")))
                .hasSize(3)
                .allMatch(text -> text.endsWith(": He is a liar."));
    }

    /** Until parties can show jurors nothing more. Something is due at another court then, which lets time go on. */
    private void inTheSecondHalf(ProcessId trial) {
        court = create(0, 2, 45_000);
        claim();
        while (now() < trial(trial).disclosedMillis()) {
            network.tickNext();
            client.forgetClock();
        }
    }

    /** Else somebody would sue himself, show some jurors the evidence, and share the bonds of the others with them. */
    @Test
    void trial07NobodyEarnsWhenOtherJurorsWereShownNothing() {
        Runnable judges = judges(Stream.of("a", "b", "c").map(Convinced::new).toArray(Judge[]::new));
        ProcessId trial = privately();
        run(trial, () -> {}, Stage.SEALING);
        List<Hash> shown = trial(trial).panel().seats().stream()
                .map(seat -> seat.juror().address())
                .limit(2)
                .toList();
        byte[] keys = evidence(1, trial)
                .keysFor(Readers.keys(client, shown).toCompletableFuture().join());
        BlobId ring = client.putBlob(key(1), keys).toCompletableFuture().join();
        act(1, trial, new TrialCommand.Disclose(ring));
        judges.run();
        inTheSecondHalf(trial);
        run(trial, judges, Stage.OVER);
        assertThat(trial(trial).ruling()).isEqualTo(1);
        assertThat(trial(trial).panel().seats().stream().map(seat -> total(person(seat.juror()))))
                .containsExactly(Amount.ofTokens(1_001), Amount.ofTokens(1_001), Amount.ofTokens(994));
    }

    /** Parties who show jurors nothing do not keep them from judging. */
    @Test
    void trial07JurorsJudgeWithoutWhatNobodyShowsThem() {
        List<String> heard = new ArrayList<>();
        Runnable judges = judges(new Listening("a", heard), new Listening("b", heard), new Listening("c", heard));
        ProcessId trial = privately();
        run(trial, () -> {}, Stage.SEALING);
        inTheSecondHalf(trial);
        var late = new TrialCommand.Disclose(new BlobId(Hash.digest("ring")));
        refused(Code.WRONG_PHASE, 0, trial, late);
        judges.run();
        assertThat(heard).hasSize(6).allMatch(text -> text.startsWith("(a file that cannot be read"));
        assertThat(trial(trial).stage()).isEqualTo(Stage.OPENING);
    }
}
