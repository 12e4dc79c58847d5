package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.StrictJson;
import computer.autonet.port.file.FileFormat;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.VetoRight;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Parses a charter from the JSON format in docs/spec/charter.md. */
public final class CharterFile {
    static final Set<String> BUILT_IN = new TreeSet<>(Set.of("stakers", "council", "circle", "nomic", "jury"));

    private static final Set<String> FIELDS = Set.of(
            "electorate",
            "asset",
            "least",
            "registrars",
            "organisations",
            "discussion",
            "voting",
            "steady",
            "quorum",
            "threshold",
            "delegation",
            "debate",
            "approval",
            "signatures",
            "court",
            "judges",
            "within",
            "delay",
            "change-delay",
            "spending",
            "spending-period",
            "veto",
            "veto-needed",
            "veto-immune",
            "topics",
            "moderators");

    private final String name;
    private final StrictJson fields;

    private CharterFile(String name, StrictJson fields) {
        this.name = name;
        this.fields = fields;
    }

    /**
     * Reads one.
     *
     * @param name of a file, or of one that comes with the program
     * @param changed fields with other values
     */
    public static CharterFile read(String name, Map<String, String> changed) {
        try {
            var json = StrictJson.read(content(name));
            StrictJson fields = json.with(changed, "--set").object(FIELDS);
            IgnoredCharterFields.find(json, fields, changed.keySet()).ifPresent(why -> {
                throw invalid(name, why, "remove the field");
            });
            return new CharterFile(name, fields);
        } catch (IllegalArgumentException e) {
            throw invalid(name, String.valueOf(e.getMessage()), "use the output of charter show circle as a template");
        } catch (IOException e) {
            if (e instanceof NoSuchFileException) {
                throw CliException.users(
                        "FILE_MISSING", "there is no charter at " + name, "name a file, or one of " + BUILT_IN);
            }
            throw new UncheckedIOException(e);
        }
    }

    static String builtIn(String name) {
        try (InputStream content = CharterFile.class.getResourceAsStream("charter/" + name + ".json")) {
            if (content == null) {
                throw new IllegalStateException("this build lacks the charter " + name + ": build it again");
            }
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String content(String name) throws IOException {
        Path file = Path.of(name);
        if (!BUILT_IN.contains(name)) {
            return TextFile.readJson(file, DataItem.DEFAULT_MAX_SIZE, "a charter");
        }
        if (FileFormat.of(file).equals(Optional.of(FileFormat.JSON))
                && !TextFile.read(file).equals(builtIn(name))) {
            throw invalid(
                    name,
                    "both a file and a built-in charter have this name",
                    "write ./" + name + ", or rename the file");
        }
        return builtIn(name);
    }

    private static CliException invalid(String name, String what, String remedy) {
        return CliException.users("CHARTER_INVALID", name + ": " + what, remedy);
    }

    private String text(String field, String otherwise) {
        return fields.field(field, otherwise, Function.identity());
    }

    private long parsed(String field, Unit unit, String otherwise) {
        return fields.field(field, otherwise, unit::parseUnambiguous);
    }

    /** A list, or one text with commas. */
    private List<String> texts(String field) {
        return fields.field(field)
                .map(value -> value.isString()
                        ? value.string().isBlank()
                                ? List.<String>of()
                                : List.of(value.string().split(" *, *", -1))
                        : value.items().stream().map(StrictJson::string).toList())
                .orElse(List.of());
    }

    /** Compares what the entries mean, since a name and an address can be one person. */
    private <T> List<T> distinct(String field, Function<String, T> meaning) {
        Set<T> values = new LinkedHashSet<>();
        for (String entry : texts(field)) {
            if (!values.add(meaning.apply(entry))) {
                throw invalid(name, field + " names '" + entry + "' twice", "name each once");
            }
        }
        return List.copyOf(values);
    }

    private static boolean flag(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("'" + text + "' is neither true nor false");
        }
        return text.equals("true");
    }

    /**
     * The charter, whose bounds are checked.
     *
     * @param people finds whom a name means
     * @param processes finds which process of a kind an id means
     */
    public Charter charter(Function<String, Identity> people, BiFunction<Kind, String, ProcessId> processes) {
        Charter charter;
        try {
            charter = new Charter(
                    electorate(people, processes),
                    procedure(processes),
                    parsed("delay", Unit.TIME, "1d"),
                    parsed("change-delay", Unit.TIME, "7d"),
                    spending(),
                    parsed("spending-period", Unit.TIME, "30d"),
                    veto(people),
                    distinct("topics", Function.identity()),
                    distinct("moderators", people),
                    fields.field("judges").map(court -> processes.apply(Kind.COURT, court.string())));
        } catch (IllegalArgumentException e) {
            throw invalid(name, String.valueOf(e.getMessage()), "see docs/spec/charter.md");
        }
        charter.unfit().ifPresent(unfit -> {
            throw invalid(name, RefusalWording.plain(unfit.detail()), RefusalWording.plain(unfit.remedy()));
        });
        return charter;
    }

    /** The charter for a network. Judges that can never review would block every proposal, also the one to replace them. */
    Charter charter(Function<String, Identity> people, Session session) {
        Charter charter = charter(
                people,
                (kind, id) -> kind == Kind.COURT && id.equals("constitution")
                        ? LawCommands.constitutionOf(session)
                                .court()
                                .orElseThrow(
                                        () -> invalid(name, "the constitution names no court", "give a court's id"))
                        : session.process(kind, id));
        if (charter.judges()
                .filter(court -> CourtCommands.founded(session, court).terms().models() == 0)
                .isPresent()) {
            throw invalid(name, "judges names a court of people", "name a court that was created with --models");
        }
        return charter;
    }

    private Electorate electorate(Function<String, Identity> people, BiFunction<Kind, String, ProcessId> processes) {
        List<Identity> registrars = distinct("registrars", people);
        String electorate = text("electorate", "");
        return switch (electorate) {
            case "stakers" -> new Electorate.Stakers(deposit());
            case "named" -> new Electorate.Named();
            case "people" -> new Electorate.People(registrars);
            case "staking-people" -> new Electorate.StakingPeople(registrars, deposit());
            case "members" ->
                new Electorate.Members(texts("organisations").stream()
                        .map(id -> processes.apply(Kind.DAO, id))
                        .toList());
            default ->
                throw invalid(
                        name,
                        "electorate is '" + electorate + "'",
                        "write stakers, named, people, staking-people or members");
        };
    }

    private Deposit deposit() {
        Asset asset = fields.field("asset", "ATN", Asset::parse);
        return new Deposit(asset, fields.field("least", "10", asset::parseAmount));
    }

    private Procedure procedure(BiFunction<Kind, String, ProcessId> processes) {
        if (fields.fields().containsKey("court")) {
            if (text("court", "").isBlank()) {
                throw invalid(name, "court is empty", "name the court whose jurors decide, such as court:1234abcd");
            }
            return new Procedure.Jury(
                    processes.apply(Kind.COURT, text("court", "")), parsed("within", Unit.TIME, "7d"));
        }
        if (fields.fields().containsKey("signatures")) {
            return new Procedure.Signatures(
                    fields.field("signatures", "", Parse::number), parsed("within", Unit.TIME, "7d"));
        }
        if (fields.fields().containsKey("approval")) {
            return new Procedure.Approval(parsed("within", Unit.TIME, "90d"), parsed("approval", Unit.SHARE, ""));
        }
        return new Procedure.Vote(
                parsed("discussion", Unit.TIME, "1d"),
                parsed("voting", Unit.TIME, "3d"),
                parsed("steady", Unit.TIME, "12h"),
                parsed("quorum", Unit.SHARE, "20%"),
                parsed("threshold", Unit.SHARE, "50.0001%"),
                fields.field("delegation", "false", CharterFile::flag),
                fields.field("debate", "false", CharterFile::flag));
    }

    private SortedMap<Asset, Amount> spending() {
        var spending = new TreeMap<Asset, Amount>();
        fields.field("spending").ifPresent(value -> {
            if (value.isString()) {
                spending.put(Asset.ATN, value.as(Amount::parseTokens));
            } else {
                value.fields().forEach((name, limit) -> {
                    Asset asset = Asset.parse(name);
                    if (spending.put(asset, limit.as(asset::parseAmount)) != null) {
                        throw limit.wrong("spending names " + asset + " twice");
                    }
                });
            }
        });
        return spending;
    }

    private Optional<VetoRight> veto(Function<String, Identity> people) {
        List<Identity> holders = distinct("veto", people);
        return holders.isEmpty()
                ? Optional.empty()
                : Optional.of(new VetoRight(
                        holders,
                        fields.field("veto-needed", "1", Parse::number),
                        parsed("veto-immune", Unit.SHARE, "75%")));
    }

    /** Adds a charter's fields by name, as they would stand in a file. */
    static Report add(Report report, Charter charter) {
        Electorate electorate = charter.electorate();
        report.with(
                "electorate",
                electorate instanceof Electorate.Stakers
                        ? "stakers"
                        : electorate instanceof Electorate.Named
                                ? "named"
                                : electorate instanceof Electorate.People
                                        ? "people"
                                        : electorate instanceof Electorate.Members ? "members" : "staking-people");
        if (electorate instanceof Electorate.Members members) {
            report.with("organisations", (Object) members.organisations());
        }
        electorate
                .locks()
                .ifPresent(deposit -> report.with("asset", deposit.asset())
                        .with("least", deposit.asset().write(deposit.least())));
        if (!electorate.registrars().isEmpty()) {
            report.with("registrars", (Object) electorate.registrars());
        }
        if (charter.procedure() instanceof Procedure.Vote vote) {
            report.with("discussion", Unit.TIME.write(vote.discussionMillis()))
                    .with("voting", Unit.TIME.write(vote.votingMillis()))
                    .with("steady", Unit.TIME.write(vote.steadyMillis()))
                    .with("quorum", Unit.SHARE.write(vote.quorum()))
                    .with("threshold", Unit.SHARE.write(vote.threshold()))
                    .with("delegation", vote.delegation())
                    .with("debate", vote.debate());
        } else if (charter.procedure() instanceof Procedure.Approval approval) {
            report.with("approval", Unit.SHARE.write(approval.quorum()))
                    .with("within", Unit.TIME.write(approval.withinMillis()));
        } else if (charter.procedure() instanceof Procedure.Jury jury) {
            report.with("court", jury.court()).with("within", Unit.TIME.write(jury.withinMillis()));
        } else if (charter.procedure() instanceof Procedure.Signatures signatures) {
            report.with("signatures", signatures.needed()).with("within", Unit.TIME.write(signatures.withinMillis()));
        }
        report.with("judges", charter.judges())
                .with("delay", Unit.TIME.write(charter.delayMillis()))
                .with("change delay", Unit.TIME.write(charter.changeDelayMillis()));
        List<String> spending = new ArrayList<>();
        charter.spending().forEach((asset, amount) -> spending.add(asset.describe(amount)));
        report.with(
                "spending",
                spending.isEmpty()
                        ? "nothing"
                        : String.join(", ", spending) + " in " + Unit.TIME.write(charter.spendingMillis()));
        charter.veto()
                .ifPresent(veto -> report.with(
                        "veto",
                        veto.needed() + " of " + veto.holders().size() + ", unless " + Unit.SHARE.write(veto.immune())
                                + " support it"));
        return charter.topics().isEmpty() ? report : report.with("topics", String.join(", ", charter.topics()));
    }
}
