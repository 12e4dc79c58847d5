package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.DataKind;
import computer.autonet.ml.data.dataset.MemberReading;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.advice.LabelAdvice;
import computer.autonet.ml.data.dataset.encode.ExampleLength;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.model.CpuModel;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.SavedModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads a member's data as the study's settings call for: a table, labelled texts, images or a corpus (FEDL-01).
 *
 * @param begun whether the member has joined the study, whose settings can then no longer change
 */
record StudyRowsOpener(
        StudySettings study, Path data, DataImporter importer, boolean begun, int threads, Consumer<String> lines) {
    /** The member's options for its file's format, with the study's columns. */
    static ReadOptions options(StudySettings study, ReadOptions own) {
        boolean table = study.label().isPresent() && study.text().isEmpty();
        return new ReadOptions(
                study.label().filter(label -> study.options().evaluate().isPresent()),
                study.text(),
                Optional.empty(),
                table ? study.ignored() : List.of(),
                table
                        ? Stream.concat(study.categorical().stream(), study.options().categories().keySet().stream())
                                .toList()
                        : List.of(),
                own.decimal(),
                Optional.empty(),
                Optional.empty(),
                StudyPolicy.of(study).readsRowByRow() ? own.fileOptions().asRowByRow() : own.fileOptions(),
                List.of(),
                own.dateOrder());
    }

    StudyRows open(ReadOptions options) {
        StudyChecks.refuseIf(
                study.options().maxTokens().isPresent()
                        && (study.options().evaluate().isPresent()
                                || (study.label().isPresent() ? study.text().isEmpty() : importer.hasImages(data))),
                "max-tokens is for a study that trains on texts or chats",
                "leave it out");
        if (study.options().evaluate().isPresent()) {
            StudyChecks.checkEvaluation(study);
            SavedModel model =
                    EvaluatedRows.pinned(study, study.options().evaluate().get());
            return new EvaluatedRows(
                    study, model, examples(model.preprocessing(), EncodedExamples.MAX_COUNT), model.open(threads));
        }
        StudyChecks.refuseIf(
                study.options().sampleRange().isPresent() && (study.label().isPresent() || !importer.hasImages(data)),
                "sample-range is for a study of images",
                "leave it out");
        if (study.label().isEmpty()) {
            return importer.hasImages(data) ? images() : corpus();
        }
        TargetEncoding target = target(Cells.columnKey(study.label().get()));
        if (study.text().isPresent()) {
            StudyChecks.checkPretrained(study, study.loraRank() != 0);
            return withExamples(
                    PretrainedStart.forText(study, target, options.revision(), lines), study.loraRank() != 0);
        }
        StudyChecks.checkTable(study);
        MemberTable table = MemberTable.read(
                data, options, study.columns(), target, study.options().person(), lines);
        lines.accept("data       " + table.summary());
        PublicSchema.of(study)
                .check(table.inputs().stream().map(ParsedColumn::key).toList(), target, options.categorical());
        return new TableRows(study, Identifiers.screen(study, table, lines), target, lines);
    }

    private TargetEncoding target(String column) {
        return study.classes().isEmpty()
                ? new NumberTarget(column, 0, 1, null)
                : new ClassTarget(
                        column, study.classes().stream().map(Cells::clean).toList());
    }

    private StudyRows images() {
        StudyChecks.refuseIf(
                study.classes().isEmpty()
                        || study.loraRank() != 0
                        || study.text().isPresent(),
                "a study of images needs classes, and has neither text nor lora",
                "list the class folders of all members under classes, or name a table's label");
        StudyChecks.checkPretrained(study, false);
        return withExamples(PretrainedStart.forImages(study, target("class"), lines), false);
    }

    /** A forgotten label must not start the training of a language model. */
    private StudyRows corpus() {
        StudyChecks.refuseIf(
                !study.classes().isEmpty()
                        || (study.model().equals(StudySettings.AUTO) && importer.kind(data) != DataKind.CORPUS),
                "the study has no label, and " + data + " is not a folder of images",
                "name the column to predict with label, or a language model with model and no classes");
        StudyChecks.checkPretrained(study, true);
        return withExamples(PretrainedStart.forCorpus(study, lines), true);
    }

    private StudyRows withExamples(PretrainedStart start, boolean adapters) {
        int limit = adapters ? EncodedExamples.maxCount(start.manifest().schema()) : EncodedExamples.MAX_COUNT;
        PublicSchema.of(study).check(List.of(), start.preprocessing().target(), List.of());
        MemberExamples examples = examples(start.files(), limit);
        if (study.label().isPresent()) {
            new LabelAdvice(data.toString(), lines)
                    .aboutStudy(start.preprocessing().target(), examples.labels());
        }
        return adapters
                ? new AdaptedRows(study, start, examples, threads)
                : new EmbeddedRows(study, start, examples, (CpuModel) start.open(threads));
    }

    private MemberExamples examples(Map<String, byte[]> preprocessing, int limit) {
        DataAnalysis analysis = importer.analyze(data, preprocessing);
        // With epsilon no row may decide whether a member takes part (FEDL-12).
        if (!begun
                && study.epsilon().isEmpty()
                && study.options().evaluate().isEmpty()
                && study.options().maxTokens().isEmpty()) {
            StudyChecks.refuseIf(
                    PretrainedStart.hasDefaultLength(analysis.schema()) && ExampleLength.cutsMost(analysis),
                    "the study's default length would cut most of the texts or chats in " + data,
                    "have all members choose a length, with a line such as max-tokens=512");
        }
        var examples = MemberExamples.check(
                StudyPolicy.of(study).readsRowByRow() ? MemberReading.withKnownClasses(analysis, lines) : analysis,
                data,
                study,
                limit,
                lines);
        lines.accept("data       " + analysis.summary().overview());
        return examples;
    }
}
