package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.llm.ChatJudge;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SealedContent;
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
import org.junit.jupiter.api.BeforeEach;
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

    @BeforeEach
    void admitImages() {
        admitsImages = true;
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

    /** A claim in which the contractor's red logo wins, unless the claimant can prevent a ruling. */
    private ProcessId losingClaim() {
        ProcessId trial = claim();
        show(1, trial, RED, true);
        return trial;
    }

    private void assertContractorIsPaid(ProcessId trial, String note) {
        assertThat(trial(trial).ruling()).isEqualTo(1);
        assertThat(total(1)).isEqualTo(Amount.ofTokens(1_050));
        assertThat(transcript(trial, 2)).contains("(image 1)", note);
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
                .filteredOn(request -> !request.toString().contains("Was the parcel delivered?"))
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
        assertThat(endpoints.get(0).requests)
                .anyMatch(request -> request.toString().contains("data:image/jpeg"));
        assertThat(total(4)).isEqualTo(START);
    }

    @Test
    void trial12AtATextCourtAnImageNeitherPreventsARulingNorExcusesAJudge() {
        admitsImages = false;
        Runnable judges = judges(new Fixed("a", 1), new Fixed("b", 1), new Fixed("c", 0));
        ProcessId trial = claim();
        Optional<BlobId> image = Optional.of(show(0, trial, RED, false));
        refused(Code.INVALID_ARGUMENT, 0, trial, new TrialCommand.Submit("The logo", image, true));
        run(trial, judges, Stage.OVER);
        assertThat(total(1)).isEqualTo(Amount.ofTokens(1_050));
        assertThat(total(4)).isEqualTo(START.minus(BOND));
    }

    @Test
    void trial13AJudgeThatSeesAndIsOutvotedStillLosesItsBond() {
        record Sighted(String model, int choice) implements Judge {
            @Override
            public Judgement judge(Brief brief) {
                return new Fixed(model, choice).judge(brief);
            }

            @Override
            public void requireSight() {}
        }
        assertThat(judged(new Sighted("a", 1), new Sighted("b", 1), new Sighted("c", 2)))
                .isEqualTo(1);
        assertThat(total(4)).isEqualTo(START.minus(BOND));
    }

    @Test
    void trial15ADamagedImageCannotPreventARuling() throws IOException {
        Runnable judges = bench(Sight.SEES, Sight.SEES, Sight.SEES);
        ProcessId trial = losingClaim();
        show(0, trial, Arrays.copyOf(RED, RED.length - 20), true);
        run(trial, judges, Stage.OVER);
        assertContractorIsPaid(trial, "an image that is damaged");
    }

    @Test
    void trial15AWithheldImageCannotPreventARuling() throws IOException {
        Runnable judges = bench(Sight.SEES, Sight.SEES, Sight.SEES);
        ProcessId trial = losingClaim();
        network.forget(
                show(0, trial, Pictures.plain("png", Pictures.BLUE), true).hash());
        run(trial, () -> {}, Stage.SEALING);
        judges.run();
        long sent = network.sent();
        IntStream.range(0, 10).forEach(turn -> judges.run());
        assertThat(network.sent()).as("waiting fetches no image again").isEqualTo(sent);
        finishWithoutWaiting(trial, judges);
        assertContractorIsPaid(trial, "a file that cannot be read");
    }

    @Test
    void trial15MoreImagesThanAnEndpointTakesCannotPreventARuling() throws IOException {
        Runnable judges = bench(Sight.SEES_TWO, Sight.SEES_TWO, Sight.SEES_TWO);
        ProcessId trial = losingClaim();
        IntStream.range(0, Matter.MAX_IMAGES).forEach(image -> show(0, trial, RED, true));
        run(trial, judges, Stage.OVER);
        assertContractorIsPaid(trial, "an image that is not shown");
    }

    /** So a party that adds an image takes no vote away. */
    @Test
    void trial15ABlindJudgeAbstainsAlsoWithoutAnImage() throws IOException {
        Runnable judges = bench(Sight.DROPS, Sight.REFUSES, Sight.DROPS);
        ProcessId trial = claim();
        run(trial, judges, Stage.OVER);
        assertThat(trial(trial).panel().seats()).hasSize(3).allMatch(seat -> seat.choice() == 0);
        assertThat(endpoints).allMatch(endpoint -> endpoint.requests.stream().noneMatch(VisionEndpoint::isTrial));
        assertThat(List.of(total(0), total(2), total(3), total(4))).containsOnly(START);
    }

    @ParameterizedTest
    @EnumSource(names = {"DROPS", "REFUSES", "SEES_ONLY_PROBES"})
    void trial11ABlindModelFailsTheTestBeforeEnlisting(Sight sight) throws IOException {
        try (var blind = new VisionEndpoint(sight);
                var sighted = new VisionEndpoint(Sight.SEES_TWO)) {
            assertThatThrownBy(new ChatJudge(blind.as("a"))::checkVision).hasMessageStartingWith("CANNOT_SEE");
            new ChatJudge(sighted.as("a")).checkVision();
        }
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
        refused(Code.INVALID_ARGUMENT, 1, trial, new TrialCommand.Submit("One more", blob, true));
        show(0, trial, RED, true);
        show(1, trial, RED, false);
        run(trial, judges, Stage.OVER);
        assertContractorIsPaid(trial, "an image that is not shown");
        assertThat(transcript(trial, 2)).contains("(image 5)").doesNotContain("(image 6)");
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
