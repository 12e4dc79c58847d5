package computer.autonet.cli.audit;

import computer.autonet.audit.AuditReport;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportSource;
import computer.autonet.audit.Finding;
import computer.autonet.audit.Verifier;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.port.BridgeChain;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.terminal.BridgeOption;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet verify}: verifies an export offline (CLI-03), or a model folder. */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description = {
            "Check a model folder, a receipt, a bought file or an export, without a node.",
            "A model's files are compared with its record. With --data it is also trained again.",
            "A receipt's signature is checked; with --data, that of every row of a bought file.",
            "An export's signatures, hashes, decisions, state roots, blobs and sums of money are checked.",
            "The export of train has only its project; the line 'not covered' says what that leaves unchecked."
        },
        footer = {
            "Example: autonet verify model --data examples/penguins.csv",
            "         autonet verify row-7.json --recompute",
            "         autonet verify audit",
            "Exit 0: valid. 1: invalid. 2: it cannot be checked."
        })
public final class VerifyCommand implements Callable<Integer> {
    /** The flags and the check for a model folder, which need more than a client command may load. */
    public interface ModelCheck {
        boolean appliesTo(Path folder);

        /** Prints the verdict, and returns the exit status. */
        int check(Path folder, OutputOptions output);
    }

    /** For a program without the training library. */
    @Command
    private static final class ExportsOnly implements ModelCheck {
        @Override
        public boolean appliesTo(Path folder) {
            return false;
        }

        @Override
        public int check(Path folder, OutputOptions output) {
            throw new IllegalStateException("no folder is a model here");
        }
    }

    private static final double NANOS = 1e9;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(
            paramLabel = "PATH",
            description =
                    "A model folder or a zip of it, a receipt, a result of infer, or the output folder of autonet export.")
    Path folder = Path.of("");

    @Option(
            names = "--network",
            paramLabel = "HEX",
            description = "Expected network id, or at least its first 8 digits. Without it, a valid export of "
                    + "any other network passes too.")
    String network = "";

    @Option(
            names = "--certificate",
            paramLabel = "HEX",
            description = "Checkpoint that the export must contain, as a trusted node's committee show printed it "
                    + "before the export was made. Without it, a truncated history can pass.")
    @Nullable
    String certificate;

    @Option(
            names = "--skip-programs",
            description = "Trust recorded program results instead of recomputing them, which dominates the run "
                    + "time if there are many.")
    boolean skipsPrograms;

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            description = "Also compare the export with its bridge's last final checkpoint on this chain. "
                    + "That always recomputes programs.")
    @Nullable
    String rpc;

    @Mixin
    BridgeOption bridge = new BridgeOption();

    @Mixin
    ModelCheck models = new ExportsOnly();

    private final BiFunction<URI, BridgeContracts, BridgeChain> chains;

    /** For a program without a chain adapter. */
    public VerifyCommand() {
        this((url, contracts) -> {
            throw CliException.users("RPC_INVALID", "this program has no chain client", "use the autonet launcher");
        });
    }

    /** @param chains opens a read-only connection */
    public VerifyCommand(BiFunction<URI, BridgeContracts, BridgeChain> chains) {
        this.chains = chains;
    }

    /** Makes this command check model folders too. Call it before the command is parsed. */
    public VerifyCommand with(ModelCheck check) {
        models = check;
        return this;
    }

    /** The folder, as a model. Refuses the flags that apply only to an export. */
    public Path modelFolder() {
        Stream.of("--network", "--certificate", "--skip-programs", "--rpc", "--bridge")
                .filter(new GivenFlags(output.command)::has)
                .findFirst()
                .ifPresent(flag -> {
                    throw CliException.users(
                            "FLAG_INVALID",
                            flag + " applies to an export, and not to a model or a receipt",
                            "leave it out");
                });
        return folder;
    }

    @Override
    public Integer call() {
        return models.appliesTo(folder) ? models.check(modelFolder(), output) : checkExport();
    }

    private int checkExport() {
        if (!network.isEmpty() && !network.matches("[0-9a-f]{8,64}")) {
            throw CliException.users(
                    "NETWORK_INVALID", "'" + network + "' is not a network id", "give 8 to 64 hex digits");
        }
        new GivenFlags(output.command).onlyWith("--rpc", "--bridge");
        Optional<URI> url = Optional.ofNullable(rpc).map(Parse::rpc);
        output.progress("replaying " + folder);
        long start = System.nanoTime();
        AuditReport verdict = new Verifier(new ExportFolder(folder), known(), skipsPrograms).verify();
        double seconds = (System.nanoTime() - start) / NANOS;
        output.progress(String.format("checked %d entries in %.1f s", verdict.entries(), seconds));
        Optional<AnchorCheck> anchor = url.filter(any -> verdict.holds()).map(this::compareWithChain);
        Optional<String> problem = verdict.problem()
                .map(Finding::toString)
                .or(() -> otherNetwork(verdict.networkId()))
                .or(() -> anchor.flatMap(AnchorCheck::problem));
        Report report = new Report()
                .with("holds", problem.isEmpty())
                .with("network", verdict.networkId())
                .with("processes", verdict.processes())
                .with("entries", verdict.entries())
                .with("signatures", verdict.messages())
                .with("blobs", verdict.blobs())
                .with("absent blobs", verdict.absentBlobs())
                .with("certificate", verdict.certified().map(AuditReport.Certified::id))
                .with("certified entries", verdict.certified().map(AuditReport.Certified::entries))
                .with("certified until", verdict.certified().map(last -> Instant.ofEpochMilli(last.atMillis())))
                .with("issued", verdict.issued(Asset.ATN))
                .with("found", verdict.held(Asset.ATN))
                .with("programs", skipsPrograms ? "not computed again" : "computed again")
                .with("problem", problem);
        if (!verdict.notCovered().isEmpty()) {
            report.with("not covered", String.join("; ", verdict.notCovered()));
        }
        if (!verdict.withdrawn().isEmpty()) {
            report.with(
                    "withdrawn models",
                    verdict.withdrawn().stream()
                            .map(each -> new Report()
                                    .with("project", each.project())
                                    .with("round", each.round())
                                    .with("model", each.model())
                                    .with("trial", each.trial()))
                            .toList());
        }
        anchor.ifPresent(check -> check.addTo(report));
        List<Report> assets = assets(verdict);
        output.print(assets.isEmpty() ? report : report.with("assets", assets));
        if (problem.isPresent()) {
            String distrust = "compare with an export from another node, and do not rely on this one";
            output.progress("DOES_NOT_HOLD: " + problem.get() + "; "
                    + verdict.problem().map(found -> found.remedy(distrust)).orElse(distrust));
            return CliException.OURS;
        }
        return 0;
    }

    private AnchorCheck compareWithChain(URI url) {
        BridgeLog log = bridge.find(new ExportSource(new ExportFolder(folder)));
        try (BridgeChain chain = chains.apply(url, log.last().contracts())) {
            return AnchorCheck.of(log, chain);
        }
    }

    private Optional<Hash> known() {
        if (certificate == null) {
            return Optional.empty();
        }
        if (!certificate.matches("[0-9a-f]{64}")) {
            throw CliException.users(
                    "CERTIFICATE_INVALID", "'" + certificate + "' is not a checkpoint id", "give 64 hex digits");
        }
        return Optional.of(Hash.ofHex(certificate));
    }

    private Optional<String> otherNetwork(String found) {
        return found.startsWith(network)
                ? Optional.empty()
                : Optional.of("it is an export of network " + found + ", not of " + network);
    }

    /** What was issued and found of assets other than ATN. */
    private static List<Report> assets(AuditReport verdict) {
        return verdict.issued().keySet().stream()
                .filter(asset -> !asset.isAtn())
                .map(asset -> new Report()
                        .with("asset", asset)
                        .with("issued", asset.write(verdict.issued(asset)))
                        .with("found", verdict.held(asset).map(asset::write)))
                .toList();
    }
}
