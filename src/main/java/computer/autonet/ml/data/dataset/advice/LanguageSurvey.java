package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.DataPath;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.text.TextLanguage;
import java.nio.file.Path;

/** Decides whether a table's texts need a multilingual encoder (DATA-42). It reads all rows, so their order does not matter. */
public final class LanguageSurvey {
    private static final double MIN_FOREIGN_SHARE = 0.2;

    private long texts;
    private long foreign;

    private LanguageSurvey() {}

    /** False without a label and a text column, and for a training of a release that had only the English encoder. */
    public static boolean needsMultilingual(DataImporter importer, Path path) {
        ReadOptions options = importer.options();
        if (options.text().isEmpty()
                || options.label().isEmpty()
                || !options.revision().has(ReaderFeature.MULTILINGUAL_ENCODER)
                || importer.hasImages(path)) {
            return false;
        }
        DataPath data = importer.sources.resolve(path);
        TableFile table = TableFile.open(options.file(data.file(), data.name(), note -> {}), options.columns());
        int column = table.require(options.text().get());
        var survey = new LanguageSurvey();
        table.forEach("scanning", row -> survey.add(row.cell(column)));
        return survey.foreign > MIN_FOREIGN_SHARE * survey.texts;
    }

    private void add(String text) {
        if (!Cells.isMissing(text)) {
            texts++;
            foreign += TextLanguage.isForeign(text) ? 1 : 0;
        }
    }
}
