package computer.autonet.ml.data.column;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.DecimalMark;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CellSpellingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            $1,234.50 | POINT | 1234.5 | $
            -$5 | POINT | -5 | $
            $-5 | POINT | -5 | $
            ($1,200.00) | POINT | -1200 | $
            $ (3.10) | POINT | -3.1 | $
            $ - | POINT | 0 | $
            -   € | COMMA | 0 | €
            $.99 | POINT | 0.99 | $
            USD 12 | POINT | 12 | $
            $12 USD | POINT | 12 | $
            1.234,50 € | COMMA | 1234.5 | €
            1 234,50 EUR | COMMA | 1234.5 | €
            12,- € | COMMA | 12 | €
            R$ 1.200,00 | COMMA | 1200 | r$
            CHF 1'234.50 | POINT | 1234.5 | chf
            Rs. 1,23,456 | POINT | 123456 | ₹
            12,34,567.5 | POINT | 1234567.5 | ``
            99 zł | COMMA | 99 | zł
            $1.2M | POINT | 1200000 | $
            2,5 Mio. € | COMMA | 2500000 | €
            45k | POINT | 45000 | ``
            300 K | POINT | 300 | k
            0.7% | POINT | 0.007 | %
            −12,5 % | COMMA | -0.125 | %
            (4.5%) | POINT | -0.045 | %
            %12 | POINT | 0.12 | %
            123.45- | POINT | -123.45 | ``
            72.5kg | POINT | 72.5 | kg
            85 m² | POINT | 85 | m2
            -3 °C | POINT | -3 | °c
            5.1 mmol/L | POINT | 5.1 | mmol/l
            6,5 l/100km | COMMA | 6.5 | l/100km
            1,200 sq. ft. | POINT | 1200 | sqft
            4-door | POINT | 4 | door
            2 years | POINT | 2 | year
            < 0.5 | POINT | 0.5 | ``
            65+ | POINT | 65 | ``
            １２ | POINT | 12 | ``
            ="0012" | POINT | 12 | ``
            1.5E+03 | POINT | 1500 | ``
            """)
    void amountsHaveAValueAndAUnit(String cell, DecimalMark mark, double value, String unit) {
        Quantity number = Quantity.of(cell, CellType.UNTYPED).orElseThrow();
        assertThat(number.value(mark)).isEqualTo(value);
        assertThat(number.unit()).isEqualTo(unit);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2024-03-05 | MDY | 2024-03-05T00:00:00Z
            2024/3/5 | DMY | 2024-03-05T00:00:00Z
            2024. 03. 05. | DMY | 2024-03-05T00:00:00Z
            20240305 | DMY | 2024-03-05T00:00:00Z
            2024年3月5日 | DMY | 2024-03-05T00:00:00Z
            5.3.24 | DMY | 2024-03-05T00:00:00Z
            2024-03-05 14:30:00 Europe/Berlin | DMY | 2024-03-05T13:30:00Z
            2024-07-05T14:30[Europe/Berlin] | DMY | 2024-07-05T12:30:00Z
            2024-10-27T02:30+01:00[Europe/Berlin] | DMY | 2024-10-27T01:30:00Z
            7/1/2024 2:30 PM America/Port-au-Prince | MDY | 2024-07-01T18:30:00Z
            5.3.2024 | DMY | 2024-03-05T00:00:00Z
            05.03.24 14:30 Uhr | DMY | 2024-03-05T14:30:00Z
            3/5/24 | MDY | 2024-03-05T00:00:00Z
            3/5/68 | MDY | 1968-03-05T00:00:00Z
            24-03-05 | YMD | 2024-03-05T00:00:00Z
            3/5/2024, 12:05:09 AM | MDY | 2024-03-05T00:05:09Z
            05/03/2024 14h30 | DMY | 2024-03-05T14:30:00Z
            05-Mar-24 | MDY | 2024-03-05T00:00:00Z
            05MAR2024 | MDY | 2024-03-05T00:00:00Z
            Tuesday, March 5th, 2024 at 2 p.m. | DMY | 2024-03-05T14:00:00Z
            5. März 2024 | MDY | 2024-03-05T00:00:00Z
            1er févr. 2024 | MDY | 2024-02-01T00:00:00Z
            5 de marzo de 2024 | MDY | 2024-03-05T00:00:00Z
            2024-03-05T14:30:00.250Z | DMY | 2024-03-05T14:30:00.250Z
            2024-03-05 14:30:00+05:30 | DMY | 2024-03-05T09:00:00Z
            2024-03-05 23:30:00-08 | DMY | 2024-03-06T07:30:00Z
            2024-03-05 14:30:00 +0100 CET | DMY | 2024-03-05T13:30:00Z
            20240305T143000Z | DMY | 2024-03-05T14:30:00Z
            Tue, 05 Mar 2024 14:30:00 GMT | DMY | 2024-03-05T14:30:00Z
            Tue Mar  5 14:30:00 PST 2024 | DMY | 2024-03-05T22:30:00Z
            Tue Mar 05 2024 14:30:00 GMT+0100 (Central European Time) | DMY | 2024-03-05T13:30:00Z
            05/Mar/2024:14:30:00 -0700 | DMY | 2024-03-05T21:30:00Z
            05MAR2024:14:30:00 | DMY | 2024-03-05T14:30:00Z
            05-MAR-24 02.30.00.000000 PM | DMY | 2024-03-05T14:30:00Z
            2024:03:05 14:30:00 | DMY | 2024-03-05T14:30:00Z
            5.3.2024 14.30 | DMY | 2024-03-05T14:30:00Z
            2024-03-05-14.30.00 | DMY | 2024-03-05T14:30:00Z
            2024-03-05_14-30-00 | DMY | 2024-03-05T14:30:00Z
            202403051430 | DMY | 2024-03-05T14:30:00Z
            14:30 05/03/2024 | DMY | 2024-03-05T14:30:00Z
            2024-03 | DMY | 2024-03-01T00:00:00Z
            03/2024 | DMY | 2024-03-01T00:00:00Z
            Mar-24 | DMY | 2024-03-01T00:00:00Z
            Q2 2024 | DMY | 2024-04-01T00:00:00Z
            2024-W10 | DMY | 2024-03-04T00:00:00Z
            2:30 PM | DMY | 1970-01-01T14:30:00Z
            25:00:01 | DMY | 1970-01-02T01:00:01Z
            """)
    void datesAndTimesAreInstants(String cell, DateOrder order, Instant expected) {
        assertThat(DateText.of(cell).orElseThrow().seconds(order)).isEqualTo(expected.toEpochMilli() / 1000.0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1.2.3",
                "1.0.10",
                "2024-03-05 14:30 Europe/Atlantis",
                "10.0.0.1",
                "18-24",
                "1/2",
                "2023-02-30",
                "555-12-3456",
                "May",
                "15-Jan",
                "March 15",
                "A12",
                "3rd",
                "08:00-12:00",
                "(5",
                "1e999999999999%",
                "4-4-2"
            })
    void lookalikesAreNeitherNumbersNorDates(String cell) {
        var column = new ColumnProfile(false, ReaderRevision.THIRD, bytes -> {});
        column.add(1, cell, CellType.UNTYPED);
        assertThat(column.texts().values()).containsExactly(cell);
    }

    @Test
    void anyTextIsClassifiedWithoutAnError() {
        long seed = 1;
        var random = new Random(seed);
        List<String> parts = List.of(
                "0", "1", "12", "99", "000", "2024", "9999", ".", ",", "-", "/", ":", " ", "e", "%", "$", "k", "(", ")",
                "mar", "q", "w", "t", "pm", "+", "٣", "'");
        var column = new ColumnProfile(false, ReaderRevision.THIRD, bytes -> {});
        System.out.println("seed " + seed);
        for (int i = 0; i < 50_000; i++) {
            String cell = random.ints(1 + random.nextInt(7), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            column.add(i, cell, CellType.UNTYPED);
            String key = CategoryMatcher.key(cell, CellType.UNTYPED, DecimalMark.POINT);
            assertThat(CategoryMatcher.key(key, CellType.UNTYPED, DecimalMark.POINT))
                    .as(cell)
                    .isEqualTo(key);
        }
    }
}
