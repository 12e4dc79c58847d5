package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.SampleFiles.csv;
import static computer.autonet.ml.data.dataset.SampleFiles.jsonLines;
import static computer.autonet.ml.data.dataset.SampleFiles.parquet;
import static computer.autonet.ml.data.dataset.SampleFiles.utf8;
import static computer.autonet.ml.data.dataset.SampleFiles.xlsx;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.split.TableImportTest;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormatEquivalenceTest {
    @TempDir
    Path temp;

    @Test
    void data07OneTableGivesOneModelInEveryFormatAndLocale() throws IOException {
        Set<Object> models = new HashSet<>();
        for (long seed = 1; seed <= 5; seed++) {
            System.out.println("seed " + seed);
            List<List<Object>> table = table(new SplittableRandom(seed));
            ReadOptions options =
                    ReadOptions.labelled(List.of("city", "price", "rooms").get((int) seed % 3));
            Map<String, byte[]> forms = Map.of(
                    "American",
                    utf8(csv(table, ",", spelling(Locale.US, "M/d/yyyy"))),
                    "German",
                    csv(table, ";", spelling(Locale.GERMANY, "dd.MM.yyyy")).getBytes(StandardCharsets.UTF_16),
                    "French",
                    utf8(csv(table, ";", spelling(Locale.FRANCE, "dd/MM/yyyy"))),
                    "JSON Lines",
                    jsonLines(table),
                    "xlsx",
                    xlsx(table),
                    "Parquet",
                    parquet(table));
            Map<String, Object> hashes = new HashMap<>();
            for (var form : forms.entrySet()) {
                Path file = Files.write(temp.resolve("table"), form.getValue());
                var sets = TableImportTest.fingerprint(file, options, seed);
                hashes.put(
                        form.getKey(),
                        List.of(
                                LocalModels.train(file, options, Optional.empty())
                                        .id(),
                                sets.subList(1, sets.size())));
            }
            models.addAll(hashes.values());
            assertThat(models).as("seed %d: %s", seed, hashes).hasSize((int) seed);
        }
    }

    private static List<List<Object>> table(SplittableRandom random) {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(List.of("price", "rent", "share", "rooms", "day", "sold", "city"));
        for (int left = random.nextInt(40, 90); left > 0; left--) {
            rows.add(List.of(
                    BigDecimal.valueOf(random.nextLong(-1_000_000_000L, 90_000_000_000L), 2),
                    BigDecimal.valueOf(random.nextInt(400, 2_400)),
                    BigDecimal.valueOf(random.nextInt(1_000, 9_999), 3),
                    BigDecimal.valueOf(random.nextInt(1, 5)),
                    LocalDate.ofEpochDay(random.nextInt(18_000, 20_000)),
                    random.nextBoolean(),
                    List.of("Köln", "Málaga", "Paris, TX").get(random.nextInt(3))));
        }
        return rows;
    }

    private static Function<Object, String> spelling(Locale locale, String dates) {
        return cell -> {
            if (cell instanceof BigDecimal number) {
                return String.format(locale, "%,." + number.scale() + "f", number);
            }
            return cell instanceof LocalDate date
                    ? date.format(DateTimeFormatter.ofPattern(dates, locale))
                    : cell.toString();
        };
    }
}
