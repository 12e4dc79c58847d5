package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.DataKind;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.model.CpuModel;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a member's data as the study's settings call for: a table, labelled texts, images or a corpus (FEDL-01). */
record StudyRowsOpener(StudySettings study, Path data, DataImporter importer, int threads, Consumer<String> lines) {
    /** The member's options for its file's format, with the study's columns. */
    static ReadOptions options(StudySettings study, ReadOptions own) {
        boolean table = study.label().isPresent() && study.text().isEmpty();
        return new ReadOptions(
                Optional.empty(),
                study.text(),
                Optional.empty(),
                table ? study.ignored() : List.of(),
                table ? study.categorical() : List.of(),
                own.decimal(),
                Optional.empty(),
                Optional.empty(),
                own.fileOptions(),
                List.of(),
                own.dateOrder());
    }

    StudyRows open(ReadOptions options) {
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
        MemberTable table = MemberTable.read(data, options, study.columns(), target, lines);
        lines.accept("data       " + table.summary());
        return new TableRows(study, table, target, lines);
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
        DataAnalysis analysis = importer.analyze(data, start.files());
        var examples = MemberExamples.check(analysis, data, limit, lines);
        lines.accept("data       " + analysis.summary().overview());
        return adapters
                ? new AdaptedRows(study, start, examples, threads)
                : new EmbeddedRows(study, start, examples, (CpuModel) start.open(threads));
    }
}
