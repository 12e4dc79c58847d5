package computer.autonet.ml.inference;

import computer.autonet.base.Bytes;
import computer.autonet.ml.training.GuardedDevice;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A function that a device computes, while the CPU repeats some of its rows (DEVICE-07) and does all judging (DEVICE-08). */
record SpotCheckedModel(ModelFailover<MarketModel> models, GuardedDevice device, SpotChecks checks, Object cpuTurn)
        implements MarketModel {
    SpotCheckedModel(ModelFailover<MarketModel> models, GuardedDevice device, SpotChecks checks) {
        this(models, device, checks, new Object());
    }

    @Override
    public void prepare() {
        var unused = models.current();
    }

    @Override
    public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
        // If the check disables the device, this job starts again on the CPU.
        return models.apply(
                model -> {
                    Output output = inTurn(model, own -> own.answer(request, maxUnits, cancelled));
                    if (device.isEnabled()) {
                        checks.offer(stopped -> check(request, maxUnits, output.bytes(), stopped));
                    }
                    return output;
                },
                SpotCheckedModel::isSuspicious);
    }

    /** A faulty device may report that the model overflows, and would then decline every request. */
    private static boolean isSuspicious(RuntimeException failure) {
        return !(failure instanceof CancellationException)
                && !(failure instanceof GenerationException limit
                        && limit.reason() == GenerationException.Reason.CACHE_FULL);
    }

    private void check(Bytes request, int maxUnits, Bytes answer, BooleanSupplier stopped) {
        try {
            if (!agrees(request, maxUnits, answer, stopped)) {
                device.disableForWrongAnswer();
            }
        } catch (InvalidRequestException unanswerable) {
            device.disableForWrongAnswer();
        } catch (RuntimeException failure) {
            if (!stopped.getAsBoolean()) {
                device.warnUnchecked(String.valueOf(failure.getMessage()));
            }
        }
    }

    /** Repeats one row of a piece, or a whole request of another kind. */
    private boolean agrees(Bytes request, int maxUnits, Bytes answer, BooleanSupplier stopped) {
        Bytes asked = request;
        Bytes claimed = answer;
        if (Pieces.isPiece(request)) {
            List<Bytes> rows = Pieces.rows(request, Pieces.MAX_ROWS);
            int row = ThreadLocalRandom.current().nextInt(rows.size());
            asked = Pieces.request(List.of(rows.get(row)));
            claimed = Pieces.results(answer, rows.size())
                    .map(results -> Pieces.answer(List.of(results.get(row))))
                    .orElse(Bytes.EMPTY);
        }
        return recompute(asked, maxUnits, claimed, stopped).bytes().equals(claimed);
    }

    @Override
    public Output recompute(Bytes request, int maxUnits, Bytes claimed, BooleanSupplier cancelled) {
        return inTurn(models.cpu(), model -> model.recompute(request, maxUnits, claimed, cancelled));
    }

    /** On the CPU, a check in the background may meet a juror, or an answer after a fault. A model's own threads may need its monitor. */
    private Output inTurn(MarketModel model, Function<MarketModel, Output> work) {
        if (model.batches() || !model.equals(models.cpu())) {
            return work.apply(model);
        }
        synchronized (cpuTurn) {
            return work.apply(model);
        }
    }

    @Override
    public boolean checksInOnePass() {
        return models.cpu().checksInOnePass();
    }

    @Override
    public boolean batches() {
        return models.cpu().batches();
    }

    @Override
    public MarketModel forBuyer(String buyer) {
        return map(model -> model.forBuyer(buyer));
    }

    /** A view of both models. */
    SpotCheckedModel map(UnaryOperator<MarketModel> view) {
        return new SpotCheckedModel(models.map(view), device, checks, cpuTurn);
    }

    @Override
    public void close() {
        checks.close();
        models.close();
    }
}
