package computer.autonet.ml.data.text;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells English from other languages by script, accents and function words, without a model (DATA-42). */
public final class TextLanguage {
    private static final int MAX_CHARS = 1_000;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}]+");
    private static final Pattern ADDRESS = Pattern.compile("(https?://|www\\.|@)\\S+");

    private static final Set<String> ENGLISH = words("""
            the and of that it you with this have has are not but they from be at what how why when can would my your
            there which were been will does did for is to she his our
            """);

    /** Frequent words of languages in Latin script that are no English words. Words with accents need no entry. */
    private static final Set<String> FOREIGN = words("""
            der das und ist nicht ich ein eine mit sehr zu auf sich auch wie mein meine kann wurde aber kein keine bitte
            le la les et est une du je pas pour que qui dans avec sur mais vous ne ce cette
            de el una es muy por para pero mi se lo su como esta puedo un en
            il di che molto sono della gli questo mio
            uma muito meu minha foi em ao
            het een niet ik ook voor zijn mijn maar heeft
            och att det inte jag og ikke jeg af
            nie jest jak bardzo jsem na ale nu este foarte
            ja ei oli mutta egy nem hogy bir bu ama ile
            yang tidak saya ini itu dengan untuk sangat ang ng mga kwa sana
            """);

    private TextLanguage() {}

    private static Set<String> words(String text) {
        return WORD.matcher(text).results().map(word -> word.group()).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether a text is evidently not English. One without evidence, such as a product code, is not. */
    public static boolean isForeign(String text) {
        String start = ADDRESS.matcher(text.substring(0, Math.min(text.length(), MAX_CHARS)))
                .replaceAll(" ")
                .toLowerCase(Locale.ROOT);
        if (hasOtherScript(start)) {
            return true;
        }
        List<String> words =
                WORD.matcher(start).results().map(word -> word.group()).toList();
        long foreign = words.stream()
                .filter(word -> FOREIGN.contains(word) || word.codePoints().anyMatch(c -> c > 'z' && isLatin(c)))
                .count();
        // English has names and loan words with accents, so its own words count double.
        return 8 * foreign >= words.size()
                && foreign > 2 * words.stream().filter(ENGLISH::contains).count();
    }

    /** Whether more than a quarter of the letters are not Latin. */
    static boolean hasOtherScript(String text) {
        long others = text.codePoints()
                .filter(c -> Character.isLetter(c) && !isLatin(c))
                .count();
        return others > 0
                && 4 * others > text.codePoints().filter(Character::isLetter).count();
    }

    private static boolean isLatin(int letter) {
        return letter <= 'z' || Character.UnicodeScript.of(letter) == Character.UnicodeScript.LATIN;
    }
}
