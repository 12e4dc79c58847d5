package computer.autonet.ml.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.ml.device.DeviceException;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.training.GuardedDevice;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.FaultyDevice;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Inference on a device that fails, with the Java kernels or a plain function as the device. */
class DeviceFailoverTest {
    private static final Bytes PIECE =
            Pieces.request(Stream.of("a", "b", "c").map(PieceRows::text).toList());

    private static final long CHECK_NANOS = 1_000;

    private final AtomicInteger passesLeft = new AtomicInteger(Integer.MAX_VALUE);
    private final FaultyDevice card = new FaultyDevice(
            new Backend() {
                @Override
                public <R> R run(Function<Ops<?>, R> pass) {
                    if (passesLeft.getAndDecrement() <= 0) {
                        throw new DeviceException(DeviceException.Kind.FAILED, "the driver failed");
                    }
                    return Backend.cpu(1).run(pass);
                }
            },
            FaultyDevice.Fault.NONE);
    private final GuardedDevice device = new GuardedDevice(card, card.notices::add, FaultyDevice.LAST_ONLY);
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger cpuRows = new AtomicInteger();

    private static MarketModel.Output echo(Bytes request, String suffix) {
        List<Bytes> rows = Pieces.rows(request, Pieces.MAX_ROWS);
        return new MarketModel.Output(
                Pieces.answer(rows.stream()
                        .map(row -> Pieces.Row.of(Bytes.join(row, PieceRows.text(suffix))))
                        .toList()),
                rows.size());
    }

    private MarketModel sold(Supplier<MarketModel> onDevice) {
        MarketModel cpu = (request, units, cancelled) -> {
            MarketModel.Output output = echo(request, "");
            cpuRows.addAndGet(output.units());
            nanos.addAndGet(CHECK_NANOS);
            return output;
        };
        return new SpotCheckedModel(
                ModelFailover.of(Optional.of(device), onDevice, () -> cpu, MarketModel::close),
                device,
                new SpotChecks(nanos::get, Duration.ofDays(1)));
    }

    private static void assertRight(MarketModel model) {
        assertThat(model.forBuyer("anyone").answer(PIECE, 3, () -> false)).isEqualTo(echo(PIECE, ""));
    }

    @Test
    void device07TheCpuRepeatsOneRowAndThenPausesForNineteenTimesAsLong() {
        try (MarketModel model = sold(() -> (request, units, cancelled) -> echo(request, ""))) {
            assertRight(model);
            nanos.addAndGet(SpotChecks.PAUSE_PER_CHECK * CHECK_NANOS - 1);
            assertRight(model);
            assertThat(cpuRows).hasValue(1);

            nanos.incrementAndGet();
            assertRight(model);
            assertThat(cpuRows).hasValue(2);
            assertThat(card.notices).isEmpty();
        }
    }

    @Test
    void device07AWrongRowDisablesTheDeviceAndItsAnswerIsNeverGiven() {
        var answers = new AtomicInteger();
        try (MarketModel model =
                sold(() -> (request, units, cancelled) -> echo(request, "" + answers.incrementAndGet()))) {
            assertRight(model);
            assertRight(model);
        }
        assertThat(answers).hasValue(1);
        assertThat(card.warnings()).singleElement().asString().contains("an answer differs");
    }

    @Test
    void device07AnAnswerToARequestThatTheCpuRefusesIsWrong() {
        try (MarketModel model = sold(() -> (request, units, cancelled) -> echo(PIECE, ""))) {
            assertThatThrownBy(() -> model.answer(Bytes.EMPTY, 1, () -> false)).hasMessageContaining("not a piece");
        }
        assertThat(device.hasAnsweredWrongly()).isTrue();
    }

    @Test
    void aModelsOwnThreadsMayLockIt() {
        var onDevice = new MarketModel() {
            @Override
            public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
                assertThat(Thread.holdsLock(this)).isFalse();
                return echo(request, "");
            }
        };
        try (MarketModel model = sold(() -> onDevice)) {
            assertRight(model);
        }
    }

    @Test
    void device07ASlowCheckHoldsUpNoAnswerAndClosingEndsIt() {
        var ended = new CompletableFuture<Boolean>();
        try (var checks = new SpotChecks(nanos::get, Duration.ZERO)) {
            checks.offer(stopped -> {
                while (!stopped.getAsBoolean()) {
                    Thread.onSpinWait();
                }
                ended.complete(true);
            });
            checks.offer(stopped -> ended.complete(false));
            assertThat(ended).isNotDone();
        }
        assertThat(ended).isCompletedWithValue(true);
    }

    @Test
    void device03ARefusalCountsOnlyIfTheCpuRefusesToo() {
        try (MarketModel model = sold(() -> (request, units, cancelled) -> {
            throw new MarketModel.InvalidRequestException("INPUT_INVALID", "the output overflows", "scale it");
        })) {
            assertThatThrownBy(() -> model.answer(Bytes.EMPTY, 1, () -> false)).hasMessageContaining("not a piece");
            assertThat(card.notices).isEmpty();

            assertRight(model);
            assertThat(card.warnings()).singleElement().asString().contains("only on the device");
        }
    }

    @Test
    void device08AModelThatDoesNotFitIsRefusedToAProviderAndStillJudged() {
        try (MarketModel model = sold(() -> {
            throw new DeviceException(DeviceException.Kind.OUT_OF_MEMORY, "the model is too large");
        })) {
            assertThatThrownBy(model::prepare).hasMessageStartingWith("ENGINE_UNAVAILABLE: the model is too large");
            assertThat(model.recompute(PIECE, 3, Bytes.EMPTY, () -> false)).isEqualTo(echo(PIECE, ""));
            assertThat(device.isEnabled()).isTrue();
        }
    }

    @Test
    void device03AStreamGoesOnWithoutALostOrRepeatedToken(@TempDir Path folder) throws IOException {
        SavedModel saved = LanguageModels.load(TinyLlama.write(folder).toString(), note -> {});
        var settings = new GenerationSettings(12, 1, 0.9, 1, List.of(), 0);
        List<GeneratedToken> streamed = new ArrayList<>();
        try (TextGenerator cpu = ModelLoader.cpu(1).generator(saved);
                TextGenerator guarded = ModelLoader.on(device, 1).generator(saved)) {
            int[] prompt = cpu.encode("Hi");
            passesLeft.set(5);

            assertThat(guarded.withPrefixCache("").generate(prompt, settings, () -> false, streamed::add))
                    .isEqualTo(cpu.generate(prompt, settings));
            assertThat(streamed)
                    .hasSize(12)
                    .isEqualTo(cpu.generate(prompt, settings).tokens());
        }
        assertThat(card.warnings()).singleElement().asString().contains("the driver failed");
    }
}
