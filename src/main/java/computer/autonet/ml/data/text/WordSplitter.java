package computer.autonet.ml.data.text;

import ai.djl.huggingface.tokenizers.Encoding;
import ai.djl.huggingface.tokenizers.jni.CharSpan;
import computer.autonet.ml.data.text.InputTokenizer.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Joins a text's tokens to words (FUNC-07). Many tokenizers split words only at spaces, so their own words can be whole sentences. Here
 * only letters and digits of scripts that are written with spaces continue a word. Any other token is a word of its own.
 */
final class WordSplitter {
    private static final Pattern SPACED_LETTER =
            Pattern.compile("[\\p{L}\\p{Nd}&&[^\\p{IsIdeographic}\\p{IsHiragana}\\p{IsKatakana}"
                    + "\\p{InKatakana}\\p{IsThai}\\p{IsLao}\\p{IsKhmer}\\p{IsMyanmar}\\p{IsTibetan}]]");

    /** SentencePiece's and byte-level tokenizers' signs for a space. */
    private static final Set<String> SPACE_TOKENS = Set.of("▁", "Ġ");

    private static final int ZERO_WIDTH_SPACE = 0x200B;
    private static final int BYTE_ORDER_MARK = 0xFEFF;

    private final int[] characters;
    private final Encoding encoding;
    private final CharSpan[] spans;

    WordSplitter(String text, Encoding encoding) {
        this.characters = text.codePoints().toArray();
        this.encoding = encoding;
        this.spans = encoding.getCharTokenSpans();
    }

    /** They are in order, do not overlap, and neither begin nor end with a space. */
    List<Word> words() {
        List<Word> words = new ArrayList<>();
        for (int token = 0; token < spans.length; token++) {
            if (spans[token] == null || encoding.getSpecialTokenMask()[token] != 0 || isAddedSpace(token)) {
                continue;
            }
            int start = spans[token].getStart();
            int end = spans[token].getEnd();
            while (start < end && isSpace(characters[start])) {
                start++;
            }
            while (start < end && isSpace(characters[end - 1])) {
                end--;
            }
            if (start == end) {
                continue;
            }
            int last = words.size() - 1;
            if (last >= 0 && continues(words.get(last), token, start)) {
                Word word = words.get(last);
                words.set(last, new Word(word.token(), word.start(), Math.max(word.end(), end)));
            } else {
                words.add(new Word(token, start, end));
            }
        }
        for (int i = 0; i < words.size(); i++) {
            words.set(
                    i,
                    withMarks(
                            words.get(i),
                            i + 1 < words.size() ? words.get(i + 1).start() : characters.length));
        }
        return words;
    }

    /** A space that the tokenizer puts before the text has the position of the first character. */
    private boolean isAddedSpace(int token) {
        return SPACE_TOKENS.contains(encoding.getTokens()[token])
                && token + 1 < spans.length
                && spans[token + 1] != null
                && spans[token + 1].getStart() == spans[token].getStart();
    }

    private boolean continues(Word word, int token, int start) {
        // Several tokens can spell one character.
        if (start < word.end() || (start == word.end() && isMark(characters[start]))) {
            return true;
        }
        int before = start - 1;
        while (before > word.start() && (isMark(characters[before]) || isJoiner(characters[before]))) {
            before--;
        }
        return encoding.getWordIds()[token] == encoding.getWordIds()[word.token()]
                && isSpacedLetter(characters[before])
                && (isSpacedLetter(characters[start]) || isJoiner(characters[start]));
    }

    /** A tokenizer that strips accents leaves a word's last ones out of its tokens. */
    private Word withMarks(Word word, int limit) {
        int end = word.end();
        while (end < limit && isMark(characters[end])) {
            end++;
        }
        return new Word(word.token(), word.start(), end);
    }

    private static boolean isSpacedLetter(int character) {
        return SPACED_LETTER.matcher(Character.toString(character)).matches();
    }

    private static boolean isSpace(int character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || character == ZERO_WIDTH_SPACE
                || character == BYTE_ORDER_MARK;
    }

    /** An accent, a vowel sign or a variation selector, which belongs to the character before it. */
    private static boolean isMark(int character) {
        int type = Character.getType(character);
        return type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK
                || type == Character.ENCLOSING_MARK;
    }

    /** An invisible character inside a word, such as a soft hyphen or the non-joiner of Persian. */
    private static boolean isJoiner(int character) {
        return Character.getType(character) == Character.FORMAT && !isSpace(character);
    }
}
