package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.llm.ChatJudge;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Readers;
import computer.autonet.client.SealedContent;
import computer.autonet.codec.KnownVersions;
import computer.autonet.port.llm.Judge;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.testkit.Pictures;
import computer.autonet.testkit.VisionEndpoint;
import computer.autonet.testkit.VisionEndpoint.Sight;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Images before judges that see, and before judges that do not. */
class ImageEvidenceTest extends Courtroom {
    private static final byte[] RED = Pictures.plain("png", Pictures.RED);
    private static final Amount START = Amount.ofTokens(1_000);

    private final List<VisionEndpoint> endpoints = new ArrayList<>();

    @Override
    Law law() {
        return KnownVersions.latest();
    }

    @AfterEach
    void stop() {
        endpoints.forEach(VisionEndpoint::close);
    }

    /** The judges are persons 2, 3 and 4. */
    private Runnable bench(Sight... sights) throws IOException {
        List<Judge> models = new ArrayList<>();
        for (Sight sight : sights) {
            var endpoint = new VisionEndpoint(sight);
            endpoints.add(endpoint);
            models.add(new ChatJudge(endpoint.as("model-" + models.size())));
        }
        return judges(models.toArray(Judge[]::new));
    }

    private BlobId show(int party, ProcessId trial, byte[] file, boolean declared) {
        BlobId blob = client.putBlob(key(party), file).toCompletableFuture().join();
        act(party, trial, new TrialCommand.Submit("The logo", Optional.of(blob), declared));
        return blob;
    }

    private JurySeat seat(ProcessId trial, int person) {
        return trial(trial).panel().seat(key(person).identity()).orElseThrow();
    }

    private String transcript(ProcessId trial, int person) {
        BlobId blob = seat(trial, person).reasoning().orElseThrow().transcript();
        return new String(network.blob(blob.hash()), StandardCharsets.UTF_8);
    }

    /** Until a missing image is no longer waited for. */
    private void finishWithoutWaiting(ProcessId trial, Runnable judges) {
        run(trial, () -> {}, Stage.SEALING);
        judges.run();
        network.pass(31_000);
        client.forgetClock();
        run(trial, judges, Stage.OVER);
    }

    private void assertAllAbstained(ProcessId trial, String why) {
        assertThat(trial(trial).ruling()).isZero();
        assertThat(endpoints).allMatch(endpoint -> endpoint.requests.isEmpty());
        for (int person = 2; person < 5; person++) {
            assertThat(seat(trial, person).choice()).isZero();
            assertThat(transcript(trial, person)).contains("abstains", why);
            assertThat(total(person)).isEqualTo(START);
        }
        assertThat(total(0)).as("the asker's fees return").isEqualTo(START);
    }

    @ParameterizedTest
    @EnumSource(names = {"DROPS", "REFUSES", "SEES_ONLY_PROBES"})
    void trial15ABlindJudgeAbstainsSaysSoAndLosesNothing(Sight blind) throws IOException {
        Runnable judges = bench(Sight.SEES, Sight.SEES, blind);
        ProcessId trial = claim(Amount.ZERO);
        show(1, trial, RED, true);
        run(trial, judges, Stage.OVER);

        assertThat(trial(trial).ruling()).isEqualTo(1);
        assertThat(transcript(trial, 2)).contains("(image 1)", "sha256:").doesNotContain("base64");
        assertThat(seat(trial, 4).choice()).isZero();
        assertThat(transcript(trial, 4)).contains("abstains: its model cannot see the images");
        assertThat(endpoints.get(2).requests)
                .as("never asked about the text alone")
                .allMatch(request -> !VisionEndpoint.images(request).isEmpty());
        assertThat(List.of(total(0), total(2), total(4)))
                .containsExactly(Amount.ofTokens(998), Amount.ofTokens(1_001), START);
        assertThat(state().jurors().values()).allMatch(juror -> juror.risked().isZero());
    }

    @Test
    void trial13AnUndeclaredImageIsSeenTooAndDrainsNoSilentJudge() throws IOException {
        Runnable judges = bench(Sight.SEES, Sight.SEES, Sight.DOWN);
        ProcessId trial = claim(Amount.ZERO);
        show(1, trial, Pictures.plain("jpeg", Pictures.BLUE), false);
        run(trial, judges, Stage.OVER);
        assertThat(trial(trial).ruling()).isEqualTo(2);
        assertThat(endpoints.get(0).requests).anyMatch(request -> request.toString().contains("data:image/jpeg"));
        assertThat(total(4)).isEqualTo(START);
    }

    @Test
    void trial13WithoutAFileAnOutvotedAbstentionStillCostsTheBond() {
        assertThat(judged(new Fixed("a", 1), new Fixed("b", 1), new Fixed("c", 0))).isEqualTo(1);
        assertThat(total(4)).isEqualTo(START.minus(BOND));
    }

    @Test
    void trial13AnOutvotedJudgeStillLosesItsBondBesideAFile() {
        Runnable judges = judges(new Fixed("a", 1), new Fixed("b", 1), new Fixed("c", 2));
        ProcessId trial = claim();
        show(1, trial, "a receipt".getBytes(StandardCharsets.UTF_8), false);
        run(trial, judges, Stage.OVER);
        assertThat(total(4)).isEqualTo(START.minus(BOND));
    }

    @Test
    void trial14JudgesTakeNoDamagedImage() throws IOException {
        Runnable judges = bench(Sight.SEES, Sight.SEES, Sight.SEES);
        ProcessId trial = claim();
        show(1, trial, Arrays.copyOf(RED, RED.length - 20), false);
        run(trial, judges, Stage.OVER);
        assertAllAbstained(trial, "exhibit 1 is a damaged");
    }

    @Test
    void trial15NobodyVotesWithoutAnImageThatCannotBeFetched() throws IOException {
        Runnable judges = bench(Sight.SEES, Sight.SEES, Sight.SEES);
        ProcessId trial = claim();
        network.forget(show(1, trial, RED, true).hash());
        finishWithoutWaiting(trial, judges);
        assertAllAbstained(trial, "is missing");
    }

    @Test
    void trial12APartyHasFourImages() throws IOException {
        Runnable judges = bench(Sight.SEES, Sight.SEES, Sight.SEES);
        ProcessId trial = claim();
        Optional<BlobId> blob = Optional.empty();
        refused(Code.INVALID_ARGUMENT, 1, trial, new TrialCommand.Submit("Nothing", blob, true));
        for (int i = 0; i < Matter.MAX_IMAGES; i++) {
            blob = Optional.of(show(1, trial, RED, true));
        }
        refused(Code.FULL, 1, trial, new TrialCommand.Submit("One more", blob, true));
        show(0, trial, RED, true);
        show(1, trial, RED, false);
        run(trial, judges, Stage.OVER);
        assertAllAbstained(trial, "too many images");
    }

    @Test
    void trial15ASealedImageIsSeenOnceItIsDisclosed() throws IOException {
        Runnable judges = bench(Sight.SEES, Sight.SEES, Sight.SEES);
        for (int person = 0; person < 5; person++) {
            act(
                    person,
                    account(person),
                    AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, key(person), genesis.networkId(), 0));
        }
        var rulings = List.of(new Ruling("yes", Optional.empty()), new Ruling("no", Optional.empty()));
        var claim = new CourtCommand.Claim("Is it red?", "", List.of(), rulings, Amount.ZERO);
        lock(0, CourtCommand.Claim.PURPOSE, FEE.share(3, 1), claim.inPrivate());
        ProcessId trial = docket().trial();
        BlobId sealed = put(SealedContent.seal(RED, keys(0)));
        act(0, trial, new TrialCommand.Submit("", Optional.of(sealed), true));
        run(trial, () -> {}, Stage.SEALING);
        judges.run();
        assertThat(endpoints.get(0).requests).isEmpty();

        act(0, trial, new TrialCommand.Disclose(put(evidence(0, trial).keysFor(keys(2, 3, 4)))));
        run(trial, judges, Stage.OVER);
        assertThat(trial(trial).ruling()).isEqualTo(1);
    }

    private BlobId put(byte[] content) {
        return client.putBlob(key(0), content).toCompletableFuture().join();
    }

    private List<Bytes> keys(int... persons) {
        List<Hash> readers = IntStream.of(persons)
                .mapToObj(person -> key(person).identity().address())
                .toList();
        return Readers.keys(client, readers).toCompletableFuture().join();
    }
}
