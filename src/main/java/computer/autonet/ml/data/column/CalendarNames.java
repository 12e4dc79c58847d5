package computer.autonet.ml.data.column;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names of months and weekdays in English, German, French, Spanish, Italian, Portuguese and Dutch, and of time zones. They are
 * listed here because the JDK's locale data differs between versions, and market answers must not.
 */
final class CalendarNames {
    private static final Map<String, Integer> MONTHS = byPrefix(
            "january januar jänner janvier enero gennaio janeiro januari",
            "february februar février fevrier febrero febbraio fevereiro februari",
            "march märz maerz mrz mars marzo março maart mrt",
            "april avril abril aprile",
            "may mai mayo maggio maio mei",
            "june juni juin junio giugno junho",
            "july juli juillet julio luglio julho",
            "august août aout agosto augustus",
            "september septembre septiembre settembre setembro",
            "october oktober octobre octubre ottobre outubro",
            "november novembre noviembre novembro",
            "december dezember décembre decembre diciembre dicembre dezembro");
    private static final Map<String, Integer> WEEKDAYS = byPrefix(
            "monday montag mo lundi lunes lunedì segunda maandag",
            "tuesday dienstag di mardi martes martedì terça dinsdag",
            "wednesday mittwoch mi mercredi miércoles mercoledì quarta woensdag",
            "thursday donnerstag do jeudi jueves giovedì quinta donderdag",
            "friday freitag fr vendredi viernes venerdì sexta vrijdag",
            "saturday samstag sa samedi sábado sabato zaterdag",
            "sunday sonntag so dimanche domingo domenica zondag");
    private static final Set<String> FILLERS =
            Set.of("st", "nd", "rd", "th", "er", "of", "de", "at", "um", "à", "feira", "年", "月", "日", "년", "월", "일");

    /** Hours east of UTC. CST is the American zone, and BST the British one. */
    static final Map<String, Double> ZONES = Stream.of(
                    ("z=0 utc=0 gmt=0 wet=0 west=1 bst=1 cet=1 mez=1 cest=2 mesz=2 eet=2 eest=3 "
                                    + "msk=3 ist=5.5 sgt=8 hkt=8 jst=9 kst=9 aest=10 aedt=11 nzst=12 nzdt=13 brt=-3 edt=-4 est=-5 "
                                    + "cdt=-5 cst=-6 mdt=-6 mst=-7 pdt=-7 pst=-8")
                            .split(" ", -1))
            .map(entry -> entry.split("=", 2))
            .collect(Collectors.toUnmodifiableMap(entry -> entry[0], entry -> Double.valueOf(entry[1])));

    private CalendarNames() {}

    /** Numbers the lines from 1. An abbreviation that two lines share gets 0. */
    private static Map<String, Integer> byPrefix(String... lines) {
        Map<String, Integer> numbers = new HashMap<>();
        for (int i = 0; i < lines.length; i++) {
            for (String name : lines[i].split(" ", -1)) {
                for (int length = Math.min(3, name.length()); length <= name.length(); length++) {
                    numbers.merge(name.substring(0, length), i + 1, (a, b) -> a.equals(b) ? a : 0);
                }
            }
        }
        return Map.copyOf(numbers);
    }

    /** From 1; 0 if the lower-case word is no month. */
    static int month(String word) {
        return MONTHS.getOrDefault(word, 0);
    }

    /** Whether the word may be part of a date without changing it. */
    static boolean isRedundant(String word) {
        return WEEKDAYS.containsKey(word) || FILLERS.contains(word);
    }
}
