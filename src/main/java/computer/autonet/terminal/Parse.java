package computer.autonet.terminal;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Cid;
import computer.autonet.base.Durations;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.storage.Policy;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses ids, amounts and durations from the command line. */
public final class Parse {
    private static final Pattern HEX = Pattern.compile("[0-9a-fA-F]{64}");
    private static final Pattern PACE = Pattern.compile("(\\d+)([smhdw])");
    private static final Map<String, String> PACES =
            Map.of("s", "seconds", "m", "minutes", "h", "hours", "d", "days", "w", "weeks");

    private Parse() {}

    /** A chain's RPC URL. The error does not repeat it, because it may contain an API key. */
    public static URI rpc(String text) {
        try {
            URI url = URI.create(text);
            if (url.getHost() != null && String.valueOf(url.getScheme()).matches("https?")) {
                return url;
            }
        } catch (IllegalArgumentException e) {
            // Refused below.
        }
        throw CliException.users(
                "RPC_INVALID", "the RPC URL is not an HTTP address", "give http://HOST:PORT or https://…");
    }

    public static ProcessId process(String text) {
        try {
            return ProcessId.parse(text);
        } catch (IllegalArgumentException e) {
            throw CliException.users(
                    "ID_INVALID",
                    "'" + text + "' is not a process id",
                    "write KIND:HEX with all 64 digits, as --json prints it, or with at least the first eight");
        }
    }

    /** {@code KIND:HEX} or the digits alone. */
    public static ProcessId process(Kind kind, String text) {
        ProcessId id = process(text.contains(":") ? text : kind.label() + ":" + text);
        if (id.kind() != kind) {
            throw otherKind(kind, text);
        }
        return id;
    }

    static CliException otherKind(Kind wanted, String text) {
        return CliException.users(
                "ID_INVALID", text + " is no " + wanted.label(), "give an id that begins with " + wanted.label() + ":");
    }

    /** {@code prog...} as ao writes ids, or {@code program:HEX}. */
    public static ProcessId program(String text) {
        // In hexadecimal digits there is no p.
        if (text.startsWith("p") && !text.contains(":") && ProgramState.id(text).isEmpty()) {
            throw CliException.users(
                    "ID_INVALID",
                    "'" + text + "' is not a full program id",
                    "write all 43 characters, as spawn printed them");
        }
        return ProgramState.id(text)
                .map(hash -> new ProcessId(ProgramRules.KIND, hash))
                .orElseGet(() -> process(ProgramRules.KIND, text));
    }

    /** Whether it says which of a program's messages is meant, and not the message's id. */
    public static boolean isMessageNumber(String message) {
        return message.matches("[0-9]{1,18}");
    }

    /** The id of a program's message. */
    public static Hash message(String text) {
        return ProgramState.id(text)
                .orElseThrow(() -> CliException.users(
                        "ID_INVALID",
                        "'" + text + "' is not a message id or number",
                        "write its number, or the 43 characters of its id"));
    }

    public static Asset asset(String text) {
        try {
            return Asset.parse(text);
        } catch (IllegalArgumentException e) {
            throw CliException.users(
                    "ASSET_INVALID",
                    "'" + text + "' is not an asset",
                    "write ATN, the 0x-address of a token's contract, or its 64 digits");
        }
    }

    /** One that no int holds becomes the greatest or the least, and is refused by whoever knows the bounds. */
    public static int number(String text) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, Unit.NUMBER.parse(text)));
    }

    /** Of an asset that does not exist yet. */
    public static Amount units(String text) {
        if (!text.matches("0|[1-9][0-9]{0,33}")) {
            throw CliException.users(
                    "AMOUNT_INVALID",
                    "'" + text + "' is not a number of units",
                    "write a whole number, such as 1000000");
        }
        return new Amount(new BigInteger(text));
    }

    /** Of ATN in tokens, of any other asset in its smallest units. */
    public static Amount amount(Asset asset, String text) {
        if (asset.isAtn()) {
            return amount(text);
        }
        try {
            return asset.parseAmount(text);
        } catch (IllegalArgumentException e) {
            throw CliException.users(
                    "AMOUNT_INVALID",
                    "'" + text + "' is not an amount of asset " + asset,
                    "write a whole number of its smallest units, such as 1250");
        }
    }

    public static Amount amount(String text) {
        try {
            return Amount.parseTokens(text);
        } catch (IllegalArgumentException e) {
            throw CliException.users(
                    "AMOUNT_INVALID", "'" + text + "' is not an amount of ATN", "write a decimal number, such as 12.5");
        }
    }

    /** 64 hexadecimal digits, or a CID. */
    public static BlobId blob(String text) {
        try {
            return HEX.matcher(text).matches() ? BlobId.ofHex(text) : Cid.parse(text);
        } catch (IllegalArgumentException e) {
            throw CliException.users(
                    "ID_INVALID",
                    "'" + text + "' is not a blob id",
                    "write the 64 hexadecimal digits that blob put or --json prints, or the CID");
        }
    }

    public static Policy policy(String text) {
        return Policy.parse(text)
                .orElseThrow(() -> CliException.users(
                        "POLICY_INVALID",
                        "--policy is '" + text + "'",
                        "write DATA+PARITY fragment counts, such as 4+1: " + Policy.range()));
    }

    /** Before anything else is done, since it is named by its path then. */
    public static void readable(Path file) {
        try {
            if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                throw CliException.users(
                        "FILE_UNREADABLE",
                        file + (Files.isDirectory(file) ? " is a folder" : " is a pipe or a device"),
                        "name a regular file");
            }
            Files.newInputStream(file).close();
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", file, e);
        }
    }

    /** @param flag whose value it is */
    public static Duration time(String flag, String text) {
        return Durations.parse(text)
                .orElseThrow(() -> CliException.users(
                        "DURATION_INVALID",
                        flag + " is '" + text + "'",
                        "write a number with a unit, such as " + Durations.EXAMPLES));
    }

    /** How often a program's clock is to tick, as its tag is written: {@code 5s} is {@code 5-seconds}. The node refuses what is no duration. */
    public static String pace(String text) {
        if (text.matches("[0-9]+")) {
            throw CliException.users(
                    "DURATION_INVALID",
                    "--cron is '" + text + "'",
                    "write seconds, minutes or hours: " + text + "s, " + text + "m or " + text + "h");
        }
        Matcher parts = PACE.matcher(text);
        if (parts.matches()) {
            return parts.group(1) + "-" + PACES.get(parts.group(2));
        }
        if (text.matches("[0-9]+-?(second|minute|hour|day|week)s?")) {
            return text;
        }
        return Durations.parse(text)
                .filter(time -> time.toMillisPart() == 0)
                .map(time -> time.toSeconds() + "-seconds")
                .orElse(text);
    }
}
