package computer.autonet.service.serve;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.ModelManifest;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A local model as the function of a batch job, on the weights that the server has loaded (FILES-04).
 *
 * @param description may read the model's files
 * @param rows belongs to the server, which closes it
 * @param pieceRows how many rows a live request may have to wait for
 */
public record LoadedFunction(Supplier<Description> description, MarketModel rows, int pieceRows) {
    /** What a job needs to read its input and write its result. */
    public record Description(ModelManifest manifest, Hash id, Map<String, byte[]> preprocessing) {}

    /** Answers pieces with an encoder. A row that {@code parser} refuses, or that gets no output, is invalid. */
    static <I> MarketModel answering(
            Function<Bytes, Optional<I>> parser, BiFunction<List<I>, Runnable, List<Optional<Bytes>>> compute) {
        return (request, maxUnits, cancelled) -> {
            List<Optional<I>> inputs =
                    Pieces.rows(request, Pieces.MAX_ROWS).stream().map(parser).toList();
            List<I> valid = inputs.stream().flatMap(Optional::stream).toList();
            Runnable checkTime = () -> {
                if (cancelled.getAsBoolean()) {
                    throw new CancellationException();
                }
            };
            Iterator<Optional<Bytes>> outputs =
                    (valid.isEmpty() ? List.<Optional<Bytes>>of() : compute.apply(valid, checkTime)).iterator();
            return new MarketModel.Output(
                    Pieces.answer(inputs.stream()
                            .map(input -> input.flatMap(any -> outputs.next())
                                    .map(Pieces.Row::of)
                                    .orElseGet(() -> Pieces.Row.error("INPUT_INVALID")))
                            .toList()),
                    inputs.size());
        };
    }
}
