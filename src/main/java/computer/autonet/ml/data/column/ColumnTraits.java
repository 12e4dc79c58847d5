package computer.autonet.ml.data.column;

import static computer.autonet.ml.data.column.ColumnProfile.MAX_CODES;
import static computer.autonet.ml.data.column.ColumnProfile.MAX_WORDS;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides from a complete {@link ColumnProfile} what its column holds: numbers, dates, durations, codes or truth values. */
public final class ColumnTraits {
    private static final int MANY_VALUES = 20;
    private static final int SEVERAL_VALUES = 10;

    private static final Pattern WORD = Pattern.compile("(?!.?(inf|infinity|∞)$)\\D{1,40}");

    private final ColumnProfile profile;
    private final ReaderRevision revision;
    private final NumberProfile numbers;
    private final DateProfile dates;
    private final DurationProfile durations;
    private final CellTally texts;
    private final Map<String, Long> words;
    private final long present;
    private final long placeholders;
    private final long wordings;
    private final long infinities;
    private final long amounts;
    private final long compactDates;
    private final int distinctCount;
    private final boolean overflowed;

    ColumnTraits(ColumnProfile profile, ReaderRevision revision) {
        this.profile = profile;
        this.revision = revision;
        numbers = profile.numbers();
        dates = profile.dates();
        durations = profile.durations();
        texts = profile.texts();
        words = profile.words();
        present = profile.present();
        placeholders = profile.placeholders();
        wordings = profile.wordings();
        infinities = profile.infinities();
        amounts = profile.amounts();
        compactDates = profile.compactDates();
        distinctCount = profile.distinctCount();
        overflowed = profile.overflowed();
    }

    /** The few repeated words among numbers or dates, such as {@code pending}. A word that occurs once may be a mistake. */
    public List<String> missingWords() {
        return words.entrySet().stream()
                .filter(word -> words.size() <= MAX_WORDS
                        && word.getValue() > 1
                        && WORD.matcher(word.getKey()).matches())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The {@link #missingWords} that are frequent enough for a model to store (DATA-43). */
    public List<String> storedMissingWords() {
        return missingWords().stream()
                .filter(word -> words.getOrDefault(word, 0L) >= revision.minStoredRows())
                .toList();
    }

    /**
     * Whether a column of numbers or dates has remarks that {@link #storedMissingWords} does not list (DATA-44). A few stray cells
     * among many numbers are more likely mistakes.
     */
    public boolean hasUnlistedRemarks() {
        int listed = storedMissingWords().size();
        if (!revision.has(ReaderFeature.REMARKS) || words.size() == listed) {
            return false;
        }
        return listed < missingWords().size()
                || (words.size() > MAX_WORDS && wordings == texts.count())
                || (isNumbersWithRemarks() && !isClearlyNumeric());
    }

    /** Whether many distinct numbers fill most cells, and are no codes. Such a column is never ignored for its other cells (DATA-44). */
    public boolean hasMeasurements() {
        return hasVariedNumbers() && isMostlyNumbers();
    }

    /** Whether the column holds measurements, and any number of different remarks in their place. */
    public boolean isNumbersWithRemarks() {
        return texts.count() > 0
                && hasVariedNumbers()
                && (numbers.count() * 2 > present || (wordings == texts.count() && numbers.count() * 5 > present));
    }

    private boolean hasVariedNumbers() {
        return revision.has(ReaderFeature.REMARKS)
                && numbers.distinct() > MANY_VALUES
                && !numbers.hasCodes()
                && !hasLetterCodes();
    }

    /** The same for dates. */
    public boolean isDatesWithRemarks() {
        return revision.has(ReaderFeature.REMARKS)
                && wordings == texts.count()
                && dates.count() * 5 > present
                && looksLikeDates(true);
    }

    /** Whether the cells are repeated strings of digits with leading zeros, such as postal codes. */
    public boolean looksLikeCodes() {
        return profile.hasPaddedDigits() && !overflowed && distinctCount <= Math.min(MAX_CODES, present / 2);
    }

    /** Whether the cells are durations or clocks. Numbers that all have the same unit keep it. */
    public boolean hasDurations() {
        long count = durations.count();
        return count > 0
                && (durations.areVaried()
                        ? isMost(
                                        count,
                                        present
                                                - placeholders
                                                - missingWords().stream()
                                                        .mapToLong(word -> words.getOrDefault(word, 0L))
                                                        .sum())
                                && !(durations.haveOneUnitEach() && numbers.unitCount() == 1)
                        : count == present - placeholders && !durations.haveOneUnitEach());
    }

    public boolean looksLikeDurations() {
        return hasDurations() && !durations.mayBeTimesOfDay();
    }

    public boolean looksLikeDates() {
        return looksLikeDates(words.size() <= MAX_WORDS);
    }

    private boolean looksLikeDates(boolean othersAreMissing) {
        long count = dates.count() - (compactDates < numbers.plain() ? compactDates : 0);
        return count > 0
                && !looksLikeDurations()
                && !dates.areSeasons()
                && !dates.areVersions()
                && (isMost(count, present - placeholders)
                        || (count > MANY_VALUES
                                && numbers.count() == 0
                                && othersAreMissing
                                && dates.extremes(dates.evidentOrder().orElse(DateOrder.DMY))
                                                .distinct()
                                        > MANY_VALUES));
    }

    /** Whether it is a column of dates in this order, apart from some cells. */
    public boolean hasStrayDates(Optional<DateOrder> order) {
        long readable = dates.readable(order);
        return looksLikeDates() && readable < present - placeholders && isMost(readable, dates.count());
    }

    /** Whether the share of numbers and amounts is high enough to treat other cells as mistakes. */
    public boolean isClearlyNumeric() {
        if (looksLikeDurations()) {
            return overflowed || distinctCount > MANY_VALUES;
        }
        return isMost(numbers.plain() + (overflowed || distinctCount > MANY_VALUES ? amounts : 0), present);
    }

    /** Whether letters stand beside repeated numbers as their equals, as in sizes or chromosomes. */
    private boolean hasLetterCodes() {
        return !overflowed
                && distinctCount <= present / 2
                && words.keySet().stream().filter(word -> word.length() <= 2).count() > 1;
    }

    /** Whether the column is meant to hold numbers. The more distinct numbers it has, the more other cells it may have. */
    public boolean looksNumeric() {
        if (looksLikeDurations()) {
            return true;
        }
        long exact = numbers.count() - numbers.bounds();
        if (exact == 0 || looksLikeCodes()) {
            return false;
        }
        if (isMost(numbers.plain(), present - infinities)) {
            return true;
        }
        if (numbers.distinct() > MANY_VALUES) {
            return !numbers.hasCodes()
                    && !hasLetterCodes()
                    && (words.size() <= MAX_WORDS || isMost(numbers.count(), present - placeholders));
        }
        // A few values such as 4G or 720p are names.
        boolean names = numbers.distinct() <= SEVERAL_VALUES && numbers.unit().matches("[a-z]");
        return !names
                && numbers.hasUniformUnit()
                && (exact == present - infinities
                        || (numbers.distinct() > SEVERAL_VALUES && numbers.count() == present - placeholders));
    }

    /** Whether many distinct numbers fill most cells, whatever the others hold. */
    public boolean isMostlyNumbers() {
        return numbers.distinct() > MANY_VALUES && numbers.plain() * 2 > present;
    }

    public boolean hasNumbers() {
        return numbers.count() > 0 || looksLikeDurations();
    }

    private static boolean isMost(long part, long whole) {
        return part * 10 >= whole * 9;
    }

    /** Whether every value can be a truth value. The F of F and M cannot, nor the 1 of 1 and 2. */
    public boolean holdsTruthValues() {
        return revision.has(ReaderFeature.TRUTH_SPELLINGS)
                && !overflowed
                && profile.spellings().stream()
                        .allMatch(each ->
                                TruthValues.of(each.value(), each.type()).isPresent());
    }
}
