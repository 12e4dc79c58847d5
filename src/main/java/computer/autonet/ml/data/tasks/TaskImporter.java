package computer.autonet.ml.data.tasks;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.TreeDecoder;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tokenizes tasks for a language model, and builds the model that learns from them. */
public final class TaskImporter implements AutoCloseable {
    /** The model before training, and its shards. */
    public record Imported(SavedModel initial, ImportedData data) {}

    /** Where the tasks come from. */
    public enum Source {
        /** Prompts stay as they are. The schema has room for longer ones, which proposers may draw. */
        ENVIRONMENT,
        /** Without a chat template, the answer starts on the line after a question. */
        QUESTIONS
    }

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Tokenized(TaskText task, int[] prompt) {}

    /** The length of examples if the saved model later continues on ordinary text. */
    private static final int TEXT_TOKENS = 64;

    private final SavedModel base;
    private final Source source;
    private final TaskTokenizer tokenizer;

    /** @param chat whether prompts go into the chat template; empty for yes if the model has one */
    public TaskImporter(SavedModel base, Source source, Optional<Boolean> chat) {
        this.base = base;
        this.source = source;
        this.tokenizer = new TaskTokenizer(base.preprocessing(), chat);
    }

    /** A pretrained model with a new adapter, which changes nothing yet. */
    public static SavedModel withNewAdapter(PretrainedDecoder pretrained, ModelDesigner.Choice choice) {
        Map<String, byte[]> files = Preprocessing.CorpusInput.files(
                pretrained, Math.min(TEXT_TOKENS, pretrained.shape().positions()));
        Map<String, BlobRef> blobs = new TreeMap<>();
        files.forEach((name, content) -> blobs.put(name, BlobRef.of(content)));
        var family = new LlamaFamily();
        ModelFamily.Design design = family.design(new ModelFamily.Request(
                blobs,
                RandomExamples.of(Preprocessing.from(files).schema(), 1, 1),
                1,
                Optional.of(pretrained.folder()),
                choice.loraRank(),
                choice.loraTargets()));
        float[] adapter = family.outline(design.manifest(), design.frozen()).initial(choice.seed());
        return new SavedModel(design.manifest(), design.frozen(), files, Parameters.of(adapter));
    }

    public boolean usesChatTemplate() {
        return tokenizer.chat();
    }

    /** The most tokens that the truth of any of these tasks has. */
    public int longestTruth(List<TaskText> tasks) {
        return tasks.stream()
                .map(TaskText::truth)
                .distinct()
                .mapToInt(tokenizer::countTokens)
                .max()
                .orElse(0);
    }

    /**
     * Encodes the tasks, in a multiple of {@code solvers} shards that each have all levels.
     *
     * @param maxTokens a limit on a prompt with its answer, beside the model's context
     */
    public Imported encode(
            TaskSplit tasks,
            EnvironmentProgram program,
            GrpoSettings settings,
            int solvers,
            Optional<Integer> maxTokens) {
        DecoderShape shape = TreeDecoder.shape(base.manifest());
        int context = Math.min(shape.positions(), maxTokens.orElse(Integer.MAX_VALUE));
        List<Tokenized> training = tokenize(tasks.training(), context, settings.answerTokens());
        List<Tokenized> validation = tokenize(tasks.validation(), context, settings.answerTokens());
        List<Tokenized> test = tokenize(tasks.test(), context, settings.answerTokens());
        int longest = Stream.of(training, validation, test)
                .flatMap(List::stream)
                .mapToInt(task -> task.prompt.length)
                .max()
                .orElseThrow();
        var schema = new ExampleSchema(
                new ExampleSchema.Tokens(
                        base.manifest()
                                .schema()
                                .input()
                                .textPart()
                                .orElseThrow()
                                .vocabulary(),
                        source == Source.QUESTIONS
                                ? longest
                                : Math.min(context - settings.answerTokens(), longest + longest / 2)),
                new ExampleSchema.Reward(tasks.levels()));
        if (training.size() < solvers) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL,
                    training.size() + " training tasks are too few for " + solvers + " solvers",
                    "give more, or lower --solvers");
        }
        List<EncodedExamples> shards = deal(training, schema, solvers);
        return new Imported(
                GrpoFamily.withEnvironment(base, program, tokenizer.table(shape.vocabulary()), settings, shards.get(0)),
                new ImportedData(
                        shards,
                        training.size(),
                        set(validation.stream(), schema),
                        test.isEmpty() ? List.of() : deal(test, schema, 1),
                        test.size()));
    }

    private List<Tokenized> tokenize(List<TaskText> tasks, int context, int answerTokens) {
        List<Tokenized> tokenized = new ArrayList<>();
        for (TaskText task : tasks) {
            List<ChatTurn> prompt = new ArrayList<>(task.prompt());
            if (source == Source.QUESTIONS && !tokenizer.chat()) {
                prompt.add(new ChatTurn("assistant", ""));
            }
            int[] ids = tokenizer.encode(prompt);
            if (ids.length == 0) {
                throw DataException.malformed(
                        task.place() + ": the model's tokenizer knows no character of the prompt", "use another model");
            }
            if (ids.length + answerTokens > context) {
                throw new DataException(
                        DataException.Reason.DATASET_TOO_LARGE,
                        task.place() + ": a prompt of " + ids.length + " tokens and an answer of " + answerTokens
                                + " exceed the context of " + context,
                        "shorten the prompt, or lower --answer-tokens");
            }
            tokenized.add(new Tokenized(task, ids));
        }
        return tokenized;
    }

    private static List<EncodedExamples> deal(List<Tokenized> tasks, ExampleSchema schema, int multiple) {
        int sets = multiple * ((tasks.size() - 1) / (multiple * EncodedExamples.maxCount(schema)) + 1);
        return IntStream.range(0, sets)
                .mapToObj(first -> set(
                        IntStream.iterate(first, i -> i < tasks.size(), i -> i + sets)
                                .mapToObj(tasks::get),
                        schema))
                .toList();
    }

    private static EncodedExamples set(Stream<Tokenized> tasks, ExampleSchema schema) {
        EncodedExamples.Builder set = EncodedExamples.builder(schema);
        tasks.forEachOrdered(each -> set.addTask(each.prompt, each.task.level(), each.task.truth()));
        return set.build();
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
