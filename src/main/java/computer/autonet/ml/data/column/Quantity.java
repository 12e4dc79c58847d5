package computer.autonet.ml.data.column;

import com.fasterxml.jackson.core.io.NumberOutput;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cell that may be a number, separated from its currency or unit. Its value still depends on the decimal mark.
 *
 * @param digits the number with its sign
 * @param exponent the power of ten that a suffix such as {@code %} or {@code k} stands for
 * @param unit in lower case and singular; empty if there is none
 * @param bound whether it is a limit or an estimate, such as {@code <0.5} or {@code 65+}
 * @param typed whether the file's format says that it is a number, so that no convention applies
 */
record Quantity(String digits, int exponent, String unit, boolean bound, boolean typed) {
    private static final int MAX_CHARS = 100;
    private static final int MAX_PREFIX_LETTERS = 3;
    private static final Pattern CURRENCY = Pattern.compile(
            "(?i:[a-z]{0,3}\\p{Sc}|usd|eur|gbp|jpy|chf|cad|aud|nzd|cny|rmb|inr"
                    + "|brl|mxn|sek|nok|dkk|pln|czk|huf|rub|try|zar|krw|sgd|hkd|aed|sar|idr|ngn|thb|zł|kč|(?:kr|s?fr|rp)\\.?)|Rs\\.?");
    private static final Pattern FORM = Pattern.compile(
            "(?<bound>[<>]=?|[≤≥~≈])? *+(?<open>\\()?(?<sign>[-+])? *+"
                    + "(?:(?<prefix>%|" + CURRENCY + ") *+(?<inner>[-+(])?)?"
                    + "(?<digits>[.,]?\\d(?:[\\d.,]|[ '’](?=\\d))*+(?:[eE][-+]?\\d++)?)(?:-(?=\\p{L})|(?<after>--?|[+)]))?"
                    + "(?<gap> *+)(?<unit>[%‰\"']|/?[\\p{L}\\p{Sc}°][\\p{L}\\p{Sc}°/. ]{0,15}(?:[23]|(?<=/)100 ?\\p{L}{1,2})?)?(?<close>[-)])?");
    private static final Pattern MAGNITUDE = Pattern.compile("(k|m|mn|mio|million|b|bn|mrd|billion)\\b\\.? ?(.*)");
    private static final Pattern INDIAN_GROUPS = Pattern.compile("[1-9]\\d?(,\\d\\d)+,\\d{3}(\\.\\d+)?");
    private static final Pattern PLURAL = Pattern.compile("(?<=\\p{L}{3}|lb|hr|yr|kg|km|pc)s$");

    /** How spreadsheets are told to keep digits as text. */
    private static final Pattern ESCAPED = Pattern.compile("^'|^=\"(.*)\"$");

    private static final Pattern ACCOUNTING_ZERO = Pattern.compile("\\p{Sc}\\h*-|-\\h*\\p{Sc}");
    /** Unicode's compatibility forms would turn 10² into 102. */
    private static final Pattern RAISED_DIGIT = Pattern.compile("\\p{No}(?<!\\p{L}.)");

    private static final Pattern MONTH = Pattern.compile("(?i)jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec");
    private static final Set<String> ORDINALS = Set.of("st", "nd", "rd", "th");
    private static final Map<String, String> SYNONYMS = Map.of(
            "usd", "$", "us$", "$", "dollar", "$", "eur", "€", "euro", "€", "gbp", "£", "jpy", "¥", "inr", "₹", "rs",
            "₹", "percent", "%");

    static Optional<Quantity> of(String cell, CellType type) {
        if (cell.length() > MAX_CHARS) {
            return Optional.empty();
        }
        boolean hasDigit = false;
        boolean bare = true;
        int commas = 0;
        int leadingLetters = 0;
        for (int i = 0; i < cell.length() && leadingLetters <= MAX_PREFIX_LETTERS; i++) {
            char c = cell.charAt(i);
            if (c >= '0' && c <= '9') {
                hasDigit = true;
            } else if (c == ',') {
                commas++;
            } else if (c != '.' && (c != '-' || i > 0)) {
                bare = false;
                hasDigit |= Character.isDigit(c);
                leadingLetters += leadingLetters == i && Character.isLetter(c) ? 1 : 0;
            }
        }
        if (!hasDigit) {
            return cell.contains("-") && ACCOUNTING_ZERO.matcher(cell).matches()
                    ? parse(cell.replace('-', '0'))
                    : Optional.empty();
        }
        return type.isNumber() || (bare && commas < 2)
                ? Optional.of(new Quantity(cell, 0, "", false, type.isNumber()))
                : parse(cell);
    }

    /** From the third revision on, a power or a footnote mark is no digit. */
    static Optional<Quantity> of(String cell, CellType type, ReaderRevision revision) {
        Optional<Quantity> number = of(cell, type);
        return number.isEmpty() || number.get().digits.equals(cell) || hasOrdinaryDigits(cell, revision)
                ? number
                : Optional.empty();
    }

    /** Whether a cell that a {@link DecimalMark} accepts is its own {@link #digits}, as most cells of a table are. */
    static boolean isBare(String cell) {
        int commas = 0;
        for (int i = 0; i < cell.length(); i++) {
            char c = cell.charAt(i);
            // The slash is the only other character in this range, and no decimal mark accepts it.
            if (c < ',' || c > '9') {
                return false;
            }
            commas += c == ',' ? 1 : 0;
        }
        return commas < 2;
    }

    static boolean hasOrdinaryDigits(String cell, ReaderRevision revision) {
        return !revision.has(ReaderFeature.RAISED_DIGITS)
                || !RAISED_DIGIT.matcher(cell).find();
    }

    private static Optional<Quantity> parse(String cell) {
        String text = Cells.plain(cell);
        Matcher form = FORM.matcher(ESCAPED.matcher(text).replaceFirst("$1"));
        if (!form.matches()) {
            return Optional.empty();
        }
        String digits = form.group("digits");
        // In 12,- the dash stands for zero cents.
        boolean noCents = (digits.endsWith(",") || digits.endsWith("."))
                && part(form, "after").startsWith("-");
        String after = noCents ? "" : part(form, "after");
        boolean orMore = after.equals("+");
        String signs = part(form, "open")
                + part(form, "sign")
                + part(form, "inner")
                + (orMore ? "" : after)
                + part(form, "close");
        boolean negative = signs.equals("-") || signs.equals("()");
        if (!negative && !signs.isEmpty() && !signs.equals("+")) {
            return Optional.empty();
        }
        String number = (negative ? "-" : "")
                + (INDIAN_GROUPS.matcher(digits).matches() ? digits.replace(",", "") : digits)
                + (noCents ? "0" : "");
        return withUnit(number, form, orMore || form.group("bound") != null);
    }

    private static Optional<Quantity> withUnit(String number, Matcher form, boolean bound) {
        String prefix = unitName(part(form, "prefix"));
        String suffix = part(form, "unit");
        if ((ORDINALS.contains(suffix) && part(form, "gap").isEmpty())
                || MONTH.matcher(suffix).matches()) {
            return Optional.empty();
        }
        int exponent = 0;
        // Without a currency, K and m are kelvins and metres.
        Matcher magnitude = MAGNITUDE.matcher(suffix.toLowerCase(Locale.ROOT));
        if (magnitude.matches()
                && (suffix.equals("k") || isCurrency(prefix) || isCurrency(unitName(magnitude.group(2))))) {
            exponent = switch (magnitude.group(1)) {
                case "k" -> 3;
                case "b", "bn", "mrd", "billion" -> 9;
                default -> 6;
            };
            suffix = magnitude.group(2);
        }
        String name = unitName(suffix);
        String unit = name.equals(prefix) ? name : prefix + name;
        exponent -= switch (unit) {
            case "%" -> 2;
            case "‰" -> 3;
            default -> 0;
        };
        return Optional.of(new Quantity(number, exponent, unit, bound, false));
    }

    private static String part(Matcher form, String name) {
        return Objects.requireNonNullElse(form.group(name), "");
    }

    private static String unitName(String spelled) {
        String name = PLURAL.matcher(
                        spelled.toLowerCase(Locale.ROOT).replace(".", "").replace(" ", ""))
                .replaceFirst("");
        return SYNONYMS.getOrDefault(name, name);
    }

    static boolean isCurrency(String unit) {
        return CURRENCY.matcher(unit).matches();
    }

    /** Whether it has no unit and is no bound. */
    boolean isPlain() {
        return unit.isEmpty() && exponent == 0 && !bound;
    }

    /** NaN if it is not a number with this mark, or too large for a float. */
    double value(DecimalMark mark) {
        double value = (typed ? DecimalMark.POINT : mark).parseDouble(digits);
        if (exponent != 0 && Double.isFinite(value)) {
            value = exact(mark).doubleValue();
        }
        return Float.isFinite((float) value) ? value : Double.NaN;
    }

    /** All digits of a {@link #value} that is not NaN. */
    BigDecimal exact(DecimalMark mark) {
        BigDecimal value = (typed ? DecimalMark.POINT : mark).parseExact(digits).stripTrailingZeros();
        // Some programs print the double 0.1 as 0.10000000000000001.
        if (value.scale() > 0 && (value.precision() == 16 || value.precision() == 17)) {
            value = new BigDecimal(NumberOutput.toString(value.doubleValue(), true));
        }
        return value.scaleByPowerOfTen(exponent).stripTrailingZeros();
    }
}
