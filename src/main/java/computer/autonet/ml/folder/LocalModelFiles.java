package computer.autonet.ml.folder;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.column.DateOrder;
import computer.autonet.ml.data.dataset.PredictionInputs;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.TableForm;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.model.onnx.UserGraph;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.GraphReport;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelOrigin;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TableColumns;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.protocol.learning.Parameters;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Gives client commands the readers and writers that {@code train} uses. */
public final class LocalModelFiles implements ModelFiles {
    /** Of a stranger's columns and labels, which take many times their size once they are parsed. */
    private static final int MAX_DESCRIPTION_BYTES = 4 << 20;

    @Override
    public List<String> labels(ModelManifest manifest, Map<String, byte[]> files) {
        Preprocessing preprocessing = Preprocessing.from(files);
        if (!preprocessing.schema().equals(manifest.schema())) {
            throw new DataException(
                    Reason.MODEL_MALFORMED,
                    "the model's preprocessing does not match its manifest",
                    "use a model that train created");
        }
        return preprocessing.outputNames();
    }

    @Override
    public void readInputs(
            InputFile file,
            Map<String, byte[]> preprocessing,
            TrainingColumns training,
            Consumer<String> progress,
            Consumer<InputBatch> batches) {
        PredictionInputs.readChecked(file, options(file), preprocessing, training, progress, batches);
    }

    @Override
    public TableColumns columns(Map<String, byte[]> preprocessing) {
        return TableForm.columns(preprocessing);
    }

    @Override
    public EncodedExamples encodeRow(
            Map<String, String> cells, Map<String, byte[]> preprocessing, Consumer<String> notes) {
        return TableForm.encode(cells, preprocessing, notes);
    }

    @Override
    public Map<String, byte[]> folder(SavedModel model, ModelOrigin origin) {
        if (model.preprocessing().getOrDefault(Preprocessing.FILE, new byte[0]).length > MAX_DESCRIPTION_BYTES) {
            throw DataLimits.exceeded(
                    "the model's preprocessing",
                    MAX_DESCRIPTION_BYTES,
                    "bytes",
                    "save the model with train --resume PROJECT");
        }
        return ModelFolder.files(model, ModelCard.of(origin, model.manifest().schema()));
    }

    private static ReadOptions options(InputFile file) {
        return ReadOptions.of(
                        Optional.empty(),
                        file.text(),
                        file.decimalComma().map(comma -> comma ? DecimalMark.COMMA : DecimalMark.POINT))
                .withDateOrder(file.dateOrder().map(DateOrder::valueOf))
                .withFileOptions(FileOptions.of(file.encoding(), file.sheet())
                        .limitedTo(file.maxBytes().orElse(DataLimits.MAX_BYTES)));
    }

    @Override
    public Function<Float, Number> values(Map<String, byte[]> preprocessing) {
        return Preprocessing.from(preprocessing)::predictedValue;
    }

    @Override
    public void readPixels(InputFile file, ModelSpec model, Consumer<String> progress, Consumer<float[]> rows) {
        PredictionInputs.readPixels(file.path(), options(file), model, progress, rows);
    }

    @Override
    public GraphReport checkGraph(Path file, GraphReport.Intent intent) {
        return UserGraph.read(file, intent.patterns()).report(intent.batch(), intent.dynamicSize());
    }

    @Override
    public void exportMerged(Path folder, Path out, Optional<String> base, Consumer<String> progress) {
        MergedFolder.write(ModelFolder.read(folder), out, base, progress);
    }

    @Override
    public byte[] safetensors(SavedModel model) {
        return ModelWeights.write(model, model.outline().tensors());
    }

    @Override
    public byte[] safetensors(ModelSpec model, List<ModelSpec.Layer> layers, Parameters parameters) {
        return ModelWeights.write(model, layers, parameters);
    }
}
