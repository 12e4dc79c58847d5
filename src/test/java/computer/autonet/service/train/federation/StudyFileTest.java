package computer.autonet.service.train.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Identity;
import computer.autonet.engine.federation.Study;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.file.FileTooLargeException;
import computer.autonet.service.local.LocalFederation;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StudyFileTest {
    private static final List<String> IDS =
            LocalFederation.identities(33).stream().map(Identity::toString).toList();
    private static final String MEMBERS = "members=[" + String.join(",", IDS.subList(0, 5)) + "]\n";
    private static final String CLEAN =
            "name=étude-7f3a\n" + MEMBERS + "label=income class\nclasses=[<=50K,>50K]\nepsilon=0.5\n";

    @TempDir
    Path folder;

    private Study read(byte[] content) throws IOException {
        return StudyFile.read(Files.write(folder.resolve("study.conf"), content));
    }

    private Study read(String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void theDefaultsAreFourOfFiveAndOneMinute() throws IOException {
        assertThat(read(CLEAN))
                .isEqualTo(new Study(
                        StudySettings.ofTable("étude-7f3a", "income class", List.of("<=50K", ">50K"), Optional.of(0.5)),
                        LocalFederation.identities(5),
                        1,
                        false,
                        Duration.ofMinutes(1)));
        assertThat(read(CLEAN).quorum().threshold()).isEqualTo(4);
        assertThat(read(CLEAN + "quorum=all").quorum().threshold()).isEqualTo(5);
        assertThat(read(CLEAN + "colluders=2\nwait=10 min").patience()).hasMinutes(10);
    }

    @Test
    void fed17EveryWayToSaveTheFileGivesTheSameStudy() throws IOException {
        Study clean = read(CLEAN);
        for (String encoding : List.of("UTF-16", "x-UTF-16LE-BOM")) {
            assertThat(read(CLEAN.getBytes(Charset.forName(encoding))))
                    .as(encoding)
                    .isEqualTo(clean);
        }
        assertThatThrownBy(() -> read(CLEAN.getBytes(Charset.forName("windows-1252"))))
                .hasMessageContainingAll("STUDY_INVALID", "not in UTF-8 (line 1)");
        List<String> reversed = new ArrayList<>(IDS.subList(0, 5));
        Collections.reverse(reversed);
        for (String text : List.of(
                "\uFEFF" + CLEAN.replace("\n", "\r\n"),
                CLEAN.replace("\n", "\r").strip(),
                Normalizer.normalize(CLEAN, Normalizer.Form.NFD),
                "# Our study\n\n" + CLEAN.replace("\n", " \t# agreed, 3 May\n  "),
                CLEAN.replace("epsilon=0.5", "Epsilon\u00A0: 0,5"),
                CLEAN.replace("label=income class", "label = “income class”"),
                CLEAN.replace("[<=50K,>50K]", "[\"<=50K\", '>50K',]"),
                CLEAN.replace("[<=50K,>50K]", "<=50K, >50K"),
                CLEAN.replace(MEMBERS, "members = [\n  " + String.join(" # a clinic\n  ", reversed) + "\n]\n"),
                CLEAN.replace(MEMBERS, "members=" + String.join("; ", reversed).toUpperCase(Locale.ROOT) + "\n"),
                CLEAN.replace(MEMBERS, "members=\"" + reversed + "\"\n"),
                CLEAN + "delta=0.000001\nmodel=auto\nwait=60\nquorum=most")) {
            assertThat(read(text)).as(text).isEqualTo(clean);
        }
    }

    @Test
    void valuesKeepTheirPunctuation() throws IOException {
        StudySettings settings = read("name=a\n" + MEMBERS + "label=Size, in m² (C#)\nclasses=[C#, \"a, b\", it's]\n"
                        + "model=org/name\nignore=[z, a]")
                .settings();
        assertThat(settings.label()).contains("Size, in m² (C#)");
        assertThat(settings.classes()).containsExactly("C#", "a, b", "it's");
        assertThat(settings.model()).isEqualTo("org/name");
        assertThat(settings.ignored()).containsExactly("a", "z");
    }

    @Test
    void rangesAndCategoriesAreReadAsPeopleWriteThem() throws IOException {
        StudyOptions expected = StudyOptions.NONE
                .withRanges(
                        Map.of("a:b ratio", new StudyOptions.Range(-2, -0.5), "age", new StudyOptions.Range(0, 120)))
                .withCategories(Map.of("shift", List.of("14:00", "6:00")));
        for (String text : List.of(
                "ranges=[age: 0 to 120, a:b ratio: -2 to -0.5]\ncategories=[shift: 6:00 | 14:00]",
                "ranges=[\n a:b ratio : −2..−.5\n age:0–1.2E2 # years\n]\ncategories=shift:14:00|6:00")) {
            assertThat(read(CLEAN + text).settings().options()).as(text).isEqualTo(expected);
        }
    }

    @Test
    void treesNeedAnAcknowledgement() throws IOException {
        String trees = CLEAN.replace("epsilon=0.5", "model=trees");
        assertThatThrownBy(() -> read(trees)).hasMessageContainingAll("single rows", "members-see-rows=true");
        assertThat(read(trees + "members-see-rows=yes").settings().trainsTrees())
                .isTrue();
    }

    @Test
    void twoMembersMustAcknowledgeTheLeak() throws IOException {
        String pair = "name=a\nlabel=y\nmembers=[" + IDS.get(0) + "," + IDS.get(1) + "]\n";
        assertThatThrownBy(() -> read(pair))
                .hasMessageContainingAll("work out the other's", "partner-sees-update=true");
        assertThat(read(pair + "partner-sees-update=true").quorum()).isEqualTo(new SecureSums.Quorum(2, 2, 1));
    }

    @Test
    void fed17EachMistakeIsNamedWithItsLine() {
        Map<String, String> mistakes = Map.ofEntries(
                Map.entry(CLEAN.replace("epsilon", "epsilom"), "line 5: there is no setting 'epsilom'"),
                Map.entry(CLEAN.replace("0.5", ""), "line 5: epsilon needs one value"),
                Map.entry(CLEAN.replace("0.5", "NaN"), "line 5: epsilon is 'NaN'"),
                Map.entry(CLEAN.replace("0.5", "0"), "line 5: epsilon is '0'"),
                Map.entry(CLEAN.replace("epsilon=", "epsilon "), "line 5: 'epsilon 0.5' is not a setting"),
                Map.entry(CLEAN.replace("epsilon", "delta"), "delta has no effect without epsilon"),
                Map.entry(CLEAN + "epsilon=8", "line 6: epsilon is also set in line 5"),
                Map.entry(CLEAN + "colluders=4", "from 1 to 3"),
                Map.entry(CLEAN + "wait=25h", "from 1s to 24h"),
                Map.entry(CLEAN + "include file(\"other.conf\")", "is not a setting"),
                Map.entry(CLEAN + "ignore=[a, b", "line 6: the list has no closing ]"),
                Map.entry(CLEAN + "ignore=[a\nquorum=all\ncategorical = [b]", "line 6: the list has no closing ]"),
                Map.entry(CLEAN.replace(">50K]", ">50K") + "ignore=[a]", "line 5: epsilon is inside the value"),
                Map.entry(CLEAN.replace("[<=50K,>50K]\n", "no, yes "), "line 4: epsilon is inside the value"),
                Map.entry(CLEAN.replace("income", "\"income"), "line 3: a quote is not closed"),
                Map.entry(CLEAN.replace(">50K", "<=50K"), "classes lists '<=50K' twice"),
                Map.entry(CLEAN.replace(IDS.get(1), IDS.get(0)), "twice"),
                Map.entry(CLEAN.replace(IDS.get(1), IDS.get(1).substring(0, 8)), "is not a whole address"),
                Map.entry(CLEAN.replace(MEMBERS, "members=" + IDS + "\n"), "too many members"),
                Map.entry(CLEAN + "model=trees", "model=mlp"),
                Map.entry(CLEAN + "ranges=[dose: 0 to 1,500]", "without commas inside a number"),
                Map.entry(CLEAN + "ranges=[dose: 5 to 1]", "line 6: ranges has the item"),
                Map.entry(CLEAN + "ranges=[x: 0 to 1, x: 0 to 2]", "lists 'x' twice"),
                Map.entry(CLEAN + "categories=[sex: f, m]", "sex: f | m"),
                Map.entry(CLEAN + "evaluate=model", "64 digits"),
                Map.entry(CLEAN + "task=count", "no counts, amounts or tags"),
                Map.entry(CLEAN + "max-epsilon=9", "there is no setting"),
                Map.entry("", "does not set name"));
        mistakes.forEach((text, message) -> assertThatThrownBy(() -> read(text))
                .as(message)
                .hasMessageStartingWith("STUDY_INVALID")
                .hasMessageContaining(message));
        assertThatThrownBy(() -> read(new byte[2 << 20])).isInstanceOf(FileTooLargeException.class);
    }
}
