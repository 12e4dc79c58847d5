package computer.autonet.compat;

import static computer.autonet.compat.MessageTemplate.VALUE;

import computer.autonet.codec.RefusalWording;
import computer.autonet.protocol.autoid.IdStatus;
import computer.autonet.protocol.process.Code;
import computer.autonet.testkit.Checkout;
import computer.autonet.testkit.GeneratedPage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates docs/reference/errors.md: the codes that {@link ErrorCodes} finds, with their areas, messages and explanations. */
final class ErrorReference {
    private static final String INTRODUCTION = """
            An error is one line, `CODE: cause; remedy`. Codes are never renamed, so scripts can match them; messages may change.
            [Troubleshooting](../trouble.md) explains the common errors, and [the command line](cli.md#exit-status) the exit statuses.
            [Reading a result](../models/results.md#warnings) lists the warnings about a score.

            The messages are taken from the source, with `…` for each value that is filled in. A code with many messages shows two of them.
            Text in italics describes a code whose message is computed. For refusals in the area `rules`, the
            [specification](../spec/README.md) lists the remedies by kind of process.
            """;

    /** For the codes whose cause cannot be read from the place that names them. */
    private static final Map<String, String> DESCRIPTIONS =
            """
            CHALLENGE_PENDING: The bond is locked, and the court has not answered yet. Do not file again.
            CHARTER_INVALID: A charter has a mistake, which the message names.
            CHECKPOINT_STALE: A worker's checkpoint is too old to verify the current validators.
            CONFIG_AMBIGUOUS: A warning that says in which unit a duration without one is read.
            CONFIG_IGNORED: A warning that a node's setting or variable has no effect.
            ENVIRONMENT_INVALID: The Lua program that gives tasks and rewards has an error.
            EXAMPLES_MALFORMED: The bytes are not examples in their canonical form.
            FLOOR_OVERSTATED: A bounty's floor is higher than its revealed test rows support, so the holder leaves.
            INPUT_MALFORMED: A program sent a model an input that does not fit it.
            JOURNAL_CONFLICT: Two writers appended to the same log.
            JOURNAL_OTHER_NETWORK: The journal belongs to another network.
            JOURNAL_UNAVAILABLE: The journal is closed, or its disk refused a write.
            KERNELS_NOT_BUILT: The native kernels cannot be compiled; the message names what is missing.
            NO_CLUSTER: A node cannot join from a spore, because it knows no other member or the journal is embedded.
            OTHER_NETWORK: The journal belongs to another network.
            OUT_OF_GAS: A program used all the gas of one message.
            PASSWORD_UNREADABLE: The password file cannot be read as text.
            PAYMENT_MALFORMED: A program's message has an invalid payment or mandate.
            PROBLEM_INVALID: A problem's file has a mistake, which the message names.
            PROOF_UNREADABLE: The file of a proof cannot be read.
            PROOF_UNWRITABLE: The file of a proof cannot be written.
            REPLY_MALFORMED: A program's reply is not JSON of the expected form.
            REPLY_TOO_LARGE: A program's reply exceeds the size limit.
            REPORT_PENDING: The deposit is locked, and the court has not answered yet. Do not report again.
            SANDBOX_UNAVAILABLE: This machine cannot start a sandbox; the message names what is missing.
            TEST_GROUPS_SEEN: A warning that some test groups also occur in the training data.
            TOO_DEEP: A program exceeded the limit on nested calls.
            TOO_MANY_MESSAGES: A program sent too many messages in one reply.
            TRAPPED: A program stopped with a WebAssembly trap.
            UNCONSTITUTIONAL: The command breaks a principle of the constitution, which the message quotes.
            invalid_json: The request's body is not valid JSON.
            answer_invalid: A provider's paid answer is malformed.
            no_provider: The market gave no answer; the message has its reason.
            """.lines().map(line -> line.split(": ", 2)).collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

    /** Literals that {@link ErrorCodes} cannot tell from codes: a log level and a column's value. */
    private static final Set<String> NO_ERRORS = Set.of("ERROR", "FORMER_KEY");

    private record Area(String name, Pattern paths) {
        Area(String name, String paths) {
            this(name, Pattern.compile("(^|/)(" + paths + ")"));
        }
    }

    /** The first area with a part of a file's path is the file's. */
    private static final List<Area> AREAS = List.of(
            new Area("Python SDK", "sdk/python/"),
            new Area("TypeScript SDK", "sdk/typescript/"),
            new Area("launcher", "autonet$|autonet_runtime/"),
            new Area("packaging", "deploy/|k8s/|main/c/"),
            new Area("rules", "protocol/(?!learning)|autonet/(process|entity|codec|wire)/"),
            new Area("gateway", "gateway/"),
            new Area("demo", "app/demo/"),
            new Area("bench", "app/bench/"),
            new Area("serve", "serve/|buying/|stored/|proxy/|language/"),
            new Area("agents", "mcp/|agent/"),
            new Area("batch jobs", "batch/"),
            new Area("market", "market/|inference/"),
            new Area("federation", "federation/"),
            new Area("chain", "bridge/|chain/|Chain"),
            new Area("cloud", "cloud/|sandbox/|workload/|Workload"),
            new Area("programs", "program/|wasm/"),
            new Area("governance", "governance/|exam/|llm/"),
            new Area("console", "console/"),
            new Area("storage", "storage/|overlay/|blob|Blob"),
            new Area("keys and accounts", "account/|identity/|keys/|keystore/|Keystore|Password"),
            new Area("audit", "audit/"),
            new Area("data", "ml/data/"),
            new Area("workers", "work/|stake/|challenge/"),
            new Area("models", "ml/|train|predict|project/|pipe/|api/|environment/|learning/|local/"),
            new Area("node", "node/|journal/|cassandra/|kubernetes/|settings/|migrate/|log/|retention/|survival/"),
            new Area("connections", "client/|network/|net/|Gateway|Profile|Connection"),
            new Area("general", ""));

    private static final String NAME = "([A-Z][A-Z_]{2,}[A-Z])";
    private static final Pattern WORD = Pattern.compile("\\b" + NAME + "\\b");

    /** A code as the argument before a message. gRPC's statuses share some names. */
    private static final Pattern ARGUMENT = Pattern.compile("\\b" + NAME + "(?<!Status\\.Code\\.\\w{4,30})\"?,");

    private static final Pattern ALIAS = Pattern.compile("String (\\w+) = \"" + NAME + "\";");
    private static final Pattern PREFIX = Pattern.compile("f?[\"'`]" + NAME + ": ");
    private static final Pattern OPENAI = Pattern.compile("new ApiError\\(\\s*\\w+,\\s*\"([a-z_]+)\",");
    private static final int MESSAGES_SHOWN = 2;

    /** Messages with a cause come first, then those with a remedy, and then those with the fewest values. */
    private static final Comparator<String> MOST_TELLING = Comparator.comparing(
                    (String message) -> message.startsWith(VALUE + ";"))
            .thenComparing(message -> !message.contains("; "))
            .thenComparing(message -> message.split(VALUE, -1).length)
            .thenComparing(Comparator.naturalOrder());

    private record Entry(Set<String> areas, Set<String> messages, Set<String> links) {
        Entry() {
            this(new TreeSet<>(String.CASE_INSENSITIVE_ORDER), new TreeSet<>(MOST_TELLING), new LinkedHashSet<>());
        }
    }

    private final Map<String, Entry> entries = new TreeMap<>();

    private ErrorReference() {}

    static String page() throws IOException, ClassNotFoundException {
        var reference = new ErrorReference();
        Set<String> codes = ErrorCodes.inSources().stream()
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .filter(code -> !NO_ERRORS.contains(code))
                .collect(Collectors.toCollection(TreeSet::new));
        Stream.of(Code.values())
                .forEach(code -> reference.entry(code.name()).areas().add("rules"));
        for (Path file : Checkout.files(
                "src/main/java", "src/main/c/build", "autonet", "deploy", "sdk/python/src", "sdk/typescript/src")) {
            if (!Checkout.name(file).contains("/tests/")) {
                reference.readSource(Checkout.name(file), new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        }
        for (IdStatus status : EnumSet.complementOf(EnumSet.of(IdStatus.ACTIVE))) {
            reference.add(status.name(), "keys and accounts", List.of(VALUE + " " + status.cause(), status.remedy()));
        }
        reference.readLinks(Path.of("docs/trouble.md"));
        for (Path page : Checkout.files("docs")) {
            if (page.toString().endsWith(".md") && !page.startsWith("docs/spec") && !GeneratedPage.isGenerated(page)) {
                reference.readLinks(page);
            }
        }
        return reference.render(codes);
    }

    private Entry entry(String code) {
        return entries.computeIfAbsent(code, absent -> new Entry());
    }

    private void readSource(String path, String source) {
        String area = AREAS.stream()
                .filter(each -> each.paths().matcher(path).find())
                .findFirst()
                .orElseThrow()
                .name();
        boolean shell = !path.matches(".*\\.(java|py|ts)");
        for (MatchResult found : matches(PREFIX, source)) {
            String message = shell
                    ? MessageTemplate.shellWord(source, found.start())
                    : MessageTemplate.arguments(source, found.start()).get(0);
            entry(found.group(1)).areas().add(area);
            add(found.group(1), area, List.of(message.replaceFirst("^\\w+: ?", "")));
        }
        if (!shell) {
            Map<String, String> aliases = new HashMap<>();
            matches(ALIAS, source).forEach(found -> aliases.put(found.group(1), found.group(2)));
            for (MatchResult found : matches(ARGUMENT, source)) {
                String code = aliases.getOrDefault(found.group(1), found.group(1));
                add(code, area, MessageTemplate.arguments(source, found.end()));
                if (area.endsWith(" SDK")) {
                    entry(code).areas().add(area);
                }
            }
        }
        if (path.endsWith(".java")) {
            readJava(path, area, source);
        }
    }

    private void readJava(String path, String area, String source) {
        ErrorCodes.inJava(source).forEach(code -> entry(code).areas().add(area));
        for (MatchResult found : matches(OPENAI, source)) {
            // The first argument after the code names a parameter of the request.
            List<String> arguments = MessageTemplate.arguments(source, found.end());
            entry(found.group(1)).areas().add(area);
            add(found.group(1), area, arguments.subList(1, arguments.size()));
        }
        int reasons = source.indexOf("enum Reason {");
        if (reasons >= 0 && source.contains("super(reason")) {
            String body = source.substring(reasons, source.indexOf("\n    }", reasons));
            for (String prefix : path.endsWith("/JournalException.java") ? List.of("", "JOURNAL_") : List.of("")) {
                matches(WORD, body.replaceAll("/\\*.*", ""))
                        .forEach(found -> entry(prefix + found.group(1)).areas().add(area));
            }
        }
    }

    /** Records a cause and its remedy, unless they have no words of their own. */
    private void add(String code, String area, List<String> arguments) {
        String message = arguments.stream()
                .limit(2)
                .map(RefusalWording::plain)
                .collect(Collectors.joining("; "))
                .replace("{}", VALUE)
                .replaceFirst("; " + VALUE + "?$", "");
        if (message.matches(".*[a-z]'? .*|.* [a-z].*") && !message.matches("[A-Z_]+;.*")) {
            entry(code).areas().add(area);
            entry(code).messages().add(message);
        }
    }

    /** A page explains the codes in the first column of its tables. The reasons for void attempts only look like codes. */
    private void readLinks(Path page) throws IOException {
        String name = Checkout.name(Path.of("docs").relativize(page)).replace(".md", "");
        String file = Checkout.name(Path.of("docs", "reference").relativize(page));
        String anchor = "";
        boolean inCode = false;
        for (String line : Files.readAllLines(page)) {
            inCode ^= line.strip().startsWith("```");
            if (!inCode && line.matches("##+ .*")) {
                anchor = "#" + GeneratedPage.anchor(line.replaceFirst("#+", ""));
            } else if (!inCode && line.startsWith("| ") && !anchor.equals("#void-attempts")) {
                String link = "[" + name + "](" + file + anchor + ")";
                matches(WORD, line.split("\\|", -1)[1])
                        .forEach(found -> entry(found.group(1)).links().add(link));
            }
        }
    }

    private String render(Set<String> codes) {
        var page = new StringBuilder("# Error codes\n")
                .append(GeneratedPage.notice(ErrorReferenceTest.class))
                .append('\n')
                .append(INTRODUCTION);
        String section = "";
        for (String code : codes) {
            String heading = Character.isUpperCase(code.charAt(0))
                    ? "## " + code.charAt(0) + "\n"
                    : "## The OpenAI-compatible server\n[`serve`](../inference/serving.md) returns these as `error.code`.\n\n";
            if (!heading.equals(section)) {
                section = heading;
                page.append('\n').append(heading).append(GeneratedPage.tableHead("code", "area", "message", "see"));
            }
            Entry entry = entry(code);
            page.append(GeneratedPage.row(
                    "`" + code + "`",
                    String.join(", ", entry.areas()),
                    text(code, entry),
                    String.join(", ", entry.links())));
        }
        return page.toString();
    }

    private static String text(String code, Entry entry) {
        return Stream.of(
                        Stream.ofNullable(DESCRIPTIONS.get(code)).map(description -> "*" + description + "*"),
                        entry.messages().stream().limit(MESSAGES_SHOWN).map(GeneratedPage::escape),
                        Stream.of("(and others)")
                                .filter(note -> entry.messages().size() > MESSAGES_SHOWN))
                .flatMap(lines -> lines)
                .collect(Collectors.joining("<br>"));
    }

    private static List<MatchResult> matches(Pattern pattern, String source) {
        return pattern.matcher(source).results().toList();
    }
}
