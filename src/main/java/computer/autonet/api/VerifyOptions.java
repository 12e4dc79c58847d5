package computer.autonet.api;

import computer.autonet.service.train.InputRole;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The immutable options of {@link Autonet#verify}: the files that the training or the job read. Each method returns a changed copy. */
public final class VerifyOptions {
    final Map<InputRole, Path> files;
    final Optional<String> encoding;
    final int threads;
    final boolean recompute;

    private VerifyOptions(Map<InputRole, Path> files, Optional<String> encoding, int threads, boolean recompute) {
        this.recompute = recompute;
        this.encoding = encoding;
        this.files = files;
        this.threads = threads;
    }

    /** Without {@link #data}, only the folder's files are compared with its record. */
    public static VerifyOptions defaults() {
        return new VerifyOptions(Map.of(), Optional.empty(), TrainSettings.DEFAULTS.get(TrainOption.THREADS), false);
    }

    /** The training data, the environment of a model that learned from one, or the input of a bought file. */
    public VerifyOptions data(Path path) {
        return with(InputRole.DATA, path);
    }

    /** The validation data, if the training had its own. */
    public VerifyOptions validation(Path path) {
        return with(InputRole.VALIDATION, path);
    }

    /** The test data, to recompute the metrics that were measured on it. */
    public VerifyOptions test(Path path) {
        return with(InputRole.TEST, path);
    }

    /** The labelled images of an encoder's probe, to recompute its figures. */
    public VerifyOptions probe(Path path) {
        return with(InputRole.PROBE, path);
    }

    /** The reward program, if it was a file. */
    public VerifyOptions reward(Path path) {
        return with(InputRole.REWARD, path);
    }

    /** The earlier model that the training continued. */
    public VerifyOptions from(Path path) {
        return with(InputRole.FROM, path);
    }

    /** The base model, if it was a local folder or an ONNX file. Default: the copy in the model folder. For a receipt, its model. */
    public VerifyOptions base(Path path) {
        return with(InputRole.BASE, path);
    }

    /** The encoding of the data, such as windows-1252, if the record names none or another. */
    public VerifyOptions encoding(String name) {
        return new VerifyOptions(files, Optional.of(name), threads, recompute);
    }

    /** Threads for training; the result does not depend on them. */
    public VerifyOptions threads(int count) {
        return new VerifyOptions(files, encoding, count, recompute);
    }

    /** For a receipt or a bought file: whether to run the model too. Without {@link #base}, it comes from the Hub. */
    public VerifyOptions recompute(boolean enabled) {
        return new VerifyOptions(files, encoding, threads, enabled);
    }

    private VerifyOptions with(InputRole role, Path path) {
        Map<InputRole, Path> changed = new HashMap<>(files);
        changed.put(role, path);
        return new VerifyOptions(Map.copyOf(changed), encoding, threads, recompute);
    }
}
