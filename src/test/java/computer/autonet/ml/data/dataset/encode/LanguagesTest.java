package computer.autonet.ml.data.dataset.encode;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.ColumnFixture;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.SampleFiles;
import computer.autonet.ml.data.dataset.advice.LanguageSurvey;
import computer.autonet.ml.data.text.TextLanguage;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DATA-42 */
class LanguagesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "这个 iPhone 很好用, true",
        "อาหารอร่อยมาก, true",
        "Карта не работает, true",
        "Meine Karte ist gesperrt, true",
        "No puedo pagar con la tarjeta, true",
        "Hàng giao rất nhanh, true",
        "The café in São Paulo was closed, false",
        "card declined, false",
        "SKU 4471-B 😀, false",
        "see https://example.de/en/la, false",
        "5 μm filter, false",
        "12, false"
    })
    void englishIsToldFromOtherLanguages(String text, boolean foreign) {
        assertThat(TextLanguage.isForeign(text)).isEqualTo(foreign);
    }

    @ParameterizedTest
    @CsvSource({"3, FOURTH, true", "1, FOURTH, false", "10, THIRD, false"})
    void onlyANewTrainingWithEnoughForeignTextNeedsTheMultilingualEncoder(
            int ofTen, ReaderRevision revision, boolean needed) throws IOException {
        Path data = Files.writeString(
                folder.resolve("t.csv"), ColumnFixture.table("text,y", 10, i -> (i < ofTen ? "很好," : "good,") + i % 2));
        try (var importer = new DataImporter(LocalModels.TEXT.atMost(revision), note -> {})) {
            assertThat(LanguageSurvey.needsMultilingual(importer, data)).isEqualTo(needed);
        }
    }

    private static String warning(String model, String text) {
        String definition = ("{'pre_tokenizer':{'type':'WhitespaceSplit'},'model':{" + model + "}}").replace('\'', '"');
        try (var encoder = new TextEncoder(
                Map.of(ModelHub.TOKENIZER, SampleFiles.utf8(definition)), new Preprocessing.TextInput("text", 9, 64))) {
            encoder.encode(text, 1);
            return encoder.coverageWarning("t.csv").orElse("");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'type':'WordLevel','vocab':{'good':0,'?':1},'unk_token':'?'",
                "'type':'Unigram','unk_id':1,'vocab':[['good',-1],['<unk>',0]]"
            })
    void unknownTokensAreReported(String model) {
        assertThat(warning(model, "good ดีมาก ชอบ อร่อย")).contains("75% of the tokens", PretrainedModel.MULTILINGUAL);
        assertThat(warning(model, "good good 😀")).isEmpty();
    }

    @Test
    void aVocabularyWithOnlyTheLettersOfAScriptIsReported() {
        String letters = "'type':'Unigram','unk_id':0,'vocab':[['<unk>',0],['д',-1],['а',-1]";

        assertThat(warning(letters + "]", "да ".repeat(9))).contains("letter by letter");
        assertThat(warning(letters + ",['да',-1]]", "да ".repeat(9))).isEmpty();
    }
}
