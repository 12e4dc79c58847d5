package computer.autonet.ml.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.ml.data.DataFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CorpusRecordTest {
    @ParameterizedTest
    @ValueSource(strings = {"[\"Oslo\"]", "{\"start\":3}", "null"})
    void aDocumentIsReadBesideAnAnswerThatIsNoText(String answer) throws IOException {
        var json = new ObjectMapper()
                .readTree("{\"text\":\"In Oslo.\",\"question\":\"Where?\",\"answer\":" + answer + "}");
        CorpusRecord record = CorpusRecord.of(json, DataFile.of(Path.of("corpus")), 1, false);
        assertThat(record.text()).isEqualTo("In Oslo.");
        assertThat(record.fields()).containsEntry("question", false);
    }
}
