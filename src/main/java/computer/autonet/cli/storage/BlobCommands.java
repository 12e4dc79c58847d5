package computer.autonet.cli.storage;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Risk;
import computer.autonet.codec.Ids;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.file.UnusableFileException;
import computer.autonet.port.keys.Keys;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.FileIds;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.RepairBlobRequest;
import computer.autonet.v1.SpreadBlob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet blob}: uploads, downloads and manages stored files. */
@Command(
        name = "blob",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = {
            "Store files on the network and retrieve them.",
            "A blob's id is the SHA-256 of its content, in hex or as a CID."
        })
public final class BlobCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public BlobCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "give a command: put, get, export, stat, list, pin, pay, delete or repair");
    }

    @Command(
            name = "pay",
            mixinStandardHelpOptions = true,
            description = {
                "Pay storage providers for as long as they prove that they hold the blobs.",
                "The cost of all periods is locked, and unearned funds are returned.",
                "Blobs with the same providers share one agreement, so each provider answers once for all of them."
            },
            footer = "Example: autonet blob pay HEX --as alice --price 0.01 --periods 365 --period 1d")
    int pay(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", arity = "1..*", description = "The blobs.") List<String> blobs,
            @Mixin AgreementOptions offer,
            @Option(
                            names = "--project",
                            paramLabel = "PROJECT",
                            description = "Pay from the escrow of a project that you own; default: your account.")
                    @Nullable
                    String project) {
        List<BlobId> ids = blobs.stream().map(Parse::blob).distinct().toList();
        long periodMillis = offer.periodMillis();
        try (Session session = gateway.open(equipment.connector())) {
            BlobOwner who = owner(session, signer);
            var payer = new Payer(
                    session,
                    who.key(),
                    Optional.ofNullable(project).map(named -> session.process(Kind.PROJECT, named)));
            List<SpreadBlob> forms =
                    ids.stream().map(id -> who.preferred(known(session, id))).toList();
            if (session.client().verifies()) {
                output.progress("reading " + Plural.count(forms.size(), "blob")
                        + " to verify the fragments; --trust-gateway skips that");
                var transfer = new FileTransfer(session, output, gateway.timeout());
                forms.forEach(form -> FragmentCheck.require(who, transfer, form, equipment.compression()));
            }
            Map<AgreementGroup, AgreementTerms> offers = new LinkedHashMap<>();
            AgreementGroup.of(forms).forEach(group -> offers.put(group, offer.terms(session, group, periodMillis)));
            Amount locked = offers.values().stream().map(AgreementTerms::whole).reduce(Amount.ZERO, Amount::plus);
            offer.requireBudget(who, forms, locked);
            List<Report> rows = new ArrayList<>();
            offers.forEach((group, terms) -> {
                int shards = group.kept().size();
                long until = terms.endMillis(who.network().nowMillis());
                ProcessId agreement = who.agree(payer, group, terms, until);
                // Those after it may fail.
                output.progress("agreement " + agreement + " pays for " + Plural.count(shards, "blob"));
                group.blobs()
                        .forEach(blob -> rows.add(new Report()
                                .with("blob", new BlobId(Ids.hash(blob.getId())))
                                .with("agreement", agreement)
                                .with("pays", terms.price())
                                .with("until", Instant.ofEpochMilli(until))));
            });
            output.print(new Report().with("locked", locked).with("blobs", rows));
        }
        return 0;
    }

    private BlobOwner owner(Session session, SignerOptions signer) {
        return BlobOwner.of(session, signer.key(equipment.keyFiles()));
    }

    @Command(
            name = "put",
            mixinStandardHelpOptions = true,
            description = {
                "Upload a file and distribute it across nodes. By default only you can decrypt it.",
                "With --policy K+M it is erasure-coded into K+M fragments, any K of which restore it.",
                "With --zone, only nodes in those zones store it, also after a repair.",
                "Putting a file again never shortens the time for which it is kept, or lifts its zones.",
                "Run the same command again to resume an interrupted upload.",
                "If --gateway is a comma-separated list and one gateway fails, the upload restarts at the next."
            },
            footer = {
                "Example: autonet blob put model.bin --as alice --public --policy 4+1 --keep 30d",
                "         autonet blob put records.csv --as alice --zone paris,berlin"
            })
    int put(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "FILE", description = "The file to store.") Path file,
            @Option(
                            names = "--policy",
                            paramLabel = "K+M",
                            description =
                                    "Data and parity fragments (default: 1+1, two copies, for blobs that are small or "
                                            + "kept for less than a day; otherwise 2+1, 4+1 or 10+4, depending on the number of "
                                            + "nodes).")
                    @Nullable
                    String policy,
            @Option(
                            names = "--small",
                            paramLabel = "MIB",
                            defaultValue = "1",
                            description = "Size in MiB below which a blob counts as small (default: ${DEFAULT-VALUE}).")
                    int small,
            @Option(
                            names = "--keep",
                            paramLabel = "TIME",
                            defaultValue = "30d",
                            description = "For how long, such as 12h, 30d or 2y (default: ${DEFAULT-VALUE}).")
                    String keep,
            @Mixin ZoneOption zone,
            @Option(names = "--public", description = "Store it unencrypted, for anyone to read.") boolean unencrypted,
            @Option(
                            names = "--encrypt-to",
                            paramLabel = "OWNER",
                            description =
                                    "Encrypt for these recipients instead: names in the keystore or addresses, each with a "
                                            + "registered encryption key.")
                    @Nullable
                    List<String> readers) {
        if (unencrypted && readers != null) {
            throw new ParameterException(spec.commandLine(), "give either --public or --encrypt-to");
        }
        Parse.readable(file);
        Optional<Policy> wanted = Optional.ofNullable(policy).map(Parse::policy);
        Duration time = Parse.time("--keep", keep);
        var spread = new Spreading(wanted, (long) small << 20, zone.zones());
        try {
            if (unencrypted) {
                output.print(put(output, gateway, signer, file, spread, time));
                return 0;
            }
            EncryptedFiles.Conversion encryption = readers == null
                    ? toOwner(gateway, signer, file)
                    : EncryptedFiles.toReaders(keys(gateway, signer, readers));
            try (var scratch = PrivateFolder.temporary()) {
                Path sealed = scratch.path().resolve("encrypted");
                EncryptedFiles.seal(file, sealed, encryption, equipment.compression());
                output.print(put(output, gateway, signer, sealed, spread, time)
                        .with("encrypted to", readers == null ? "its owner" : Plural.count(readers.size(), "reader")));
            } catch (UnusableFileException e) {
                throw e;
            } catch (IOException e) {
                throw CliException.users(
                        "FILE_NOT_WRITTEN",
                        "the encrypted copy cannot be written in " + System.getProperty("java.io.tmpdir") + ": "
                                + IoFailure.reason(e),
                        "name another folder with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR");
            }
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", file, e);
        }
        return 0;
    }

    /**
     * How the user wants a file stored.
     *
     * @param smallBytes below this size the default policy is two copies
     */
    private record Spreading(Optional<Policy> policy, long smallBytes, Zones zones) {}

    /** An encrypted copy would neither hide, prolong nor confine a public one. */
    private EncryptedFiles.Conversion toOwner(GatewayOptions gateway, SignerOptions signer, Path file)
            throws IOException {
        BlobId plain = FileIds.of(file);
        try (Session session = gateway.open(equipment.connector())) {
            BlobOwner who = owner(session, signer);
            if (who.keeps(plain)) {
                throw CliException.users(
                        "CONSENT_MISSING",
                        "you already store this file unencrypted, as blob " + plain,
                        "add --public to keep it readable by anyone, or blob delete it first");
            }
            return EncryptedFiles.toOwner(who.key());
        }
    }

    private List<Bytes> keys(GatewayOptions gateway, SignerOptions signer, List<String> readers) {
        try (Session session = gateway.open(equipment.connector())) {
            return readers.stream()
                    .map(reader -> EncryptedFiles.key(session, signer.owner(equipment.keyFiles(), reader)))
                    .toList();
        }
    }

    private Report put(
            OutputOptions output,
            GatewayOptions gateway,
            SignerOptions signer,
            Path file,
            Spreading spread,
            Duration time)
            throws IOException {
        BlobId id = FileIds.of(file);
        long size = Files.size(file);
        SigningKey key = signer.key(equipment.keyFiles());
        return FileTransfer.run(gateway, equipment.connector(), output, (session, transfer) -> {
            BlobOwner who = BlobOwner.of(session, key);
            List<SpreadBlob> forms = SignedForms.read(session, id);
            long until = keepUntil(output, who, forms, time, false);
            Zones zones = spread.zones().isConfined() ? spread.zones() : who.confinement(forms);
            if (!zones.equals(spread.zones())) {
                output.progress("it stays confined to " + zones + "; blob delete and a new put lift that");
            }
            if (zones.isConfined()) {
                who.requireMovable(forms, zones);
            }
            long nodes = ZoneOption.nodesIn(session, zones);
            Policy policy = spread.policy().orElseGet(() -> Policy.usual(size, time, spread.smallBytes(), nodes));
            Bytes signed = who.keep(id, size, policy, zones, until, forms);
            SpreadBlob stored = transfer.put(id, file, size, signed).getSpread();
            if (zones.isConfined() && SignedForms.claim(session, signed, stored).isEmpty()) {
                throw session.client().lie("confirms another upload than that of blob " + id);
            }
            return zones.isConfined() ? confine(output, who, stored, forms) : BlobReport.of(stored);
        });
    }

    /** Releases the owner's copies in other zones, now that the confined one is stored, and reports those of other owners. */
    private static Report confine(OutputOptions output, BlobOwner who, SpreadBlob stored, List<SpreadBlob> before) {
        Zones zones = AgreementGroup.zones(stored);
        Predicate<SpreadBlob> elsewhere = form -> !AgreementGroup.zones(form).equals(zones);
        if (before.stream().filter(elsewhere).anyMatch(who::claims)) {
            who.keepOnly(stored);
            output.progress("your earlier copy is released: the blob is now confined to " + zones);
        }
        List<SpreadBlob> others = SignedForms.read(who.session(), new BlobId(Ids.hash(stored.getId()))).stream()
                .filter(elsewhere)
                .toList();
        if (!others.isEmpty()) {
            output.progress("other owners keep the same bytes, and your zones do not bind their copies");
        }
        return BlobReport.of(Stream.concat(Stream.of(stored), others.stream()).toList());
    }

    @Command(
            name = "get",
            mixinStandardHelpOptions = true,
            description = {
                "Fetch a blob; its hash is checked. Your keystore decrypts a file that is encrypted to you.",
                "Run it again with the same --out to resume an interrupted download.",
                "If --gateway is a comma-separated list and one gateway fails, the download resumes at the next."
            },
            footer = {
                "Example: autonet blob get HEX --out model.safetensors",
                "         autonet blob get HEX --layer model.layers.3 --out layer.safetensors",
                "         autonet blob get HEX --base old.safetensors --out new.safetensors"
            })
    int get(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The blob.") String blob,
            @Mixin KeystoreOptions keystore,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file.") Path out,
            @Option(
                            names = "--open-as",
                            paramLabel = "NAME",
                            description = "Decrypt it with this identity's key, if it was put with --encrypt-to.")
                    @Nullable
                    String reader,
            @Option(
                            names = "--layer",
                            paramLabel = "NAME",
                            description =
                                    "Fetch only this tensor of a public safetensors model, or all tensors under this dotted "
                                            + "prefix. A part cannot be verified, so a profile that verifies its gateway fetches the whole file.")
                    @Nullable
                    String layer,
            @Option(
                            names = "--base",
                            paramLabel = "FILE",
                            description = "A similar file, such as the model that this one was trained from: only what"
                                    + " differs is fetched.")
                    @Nullable
                    Path base) {
        BlobId id = Parse.blob(blob);
        if (layer != null && (base != null || reader != null)) {
            throw new ParameterException(spec.commandLine(), "give --layer without --base and --open-as");
        }
        if (base != null) {
            Parse.readable(base);
        }
        SigningKey key = reader == null ? null : keystore.signer(equipment.keyFiles(), reader);
        try {
            Report got = OutputFile.write(out, file -> {
                Report fetched = FileTransfer.run(gateway, equipment.connector(), output, (session, transfer) -> {
                    Report report = new Report().with("blob", id);
                    if (layer != null) {
                        report.with("tensors", transfer.layer(id, layer, file));
                    } else {
                        report.with("bytes", transfer.get(id, file, base));
                    }
                    return report.with("fetched bytes", transfer.movedBytes()).with("file", out);
                });
                Optional<OwnerSeal> owned = OwnerSeal.of(file);
                if (owned.isPresent()) {
                    EncryptedFiles.open(owned.get(), ownKeys(keystore), file, equipment.compression());
                } else if (key != null) {
                    try (Session session = gateway.open(equipment.connector())) {
                        EncryptedFiles.open(session, key, file, equipment.compression());
                    }
                } else if (layer == null && EncryptedFiles.isSealed(file)) {
                    fetched.with("encrypted", "--open-as NAME decrypts it for a recipient");
                }
                return fetched;
            });
            output.print(got, out);
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", out, e);
        }
        return 0;
    }

    private Stream<SigningKey> ownKeys(KeystoreOptions keystore) {
        if (Files.notExists(keystore.keystore)) {
            return Stream.empty();
        }
        Keys own = keystore.open(equipment.keyFiles());
        return own.names().stream().map(own::signer);
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = {
                "Write a public blob as an archive that IPFS imports (CARv1).",
                "Its root is the CID that ipfs add --cid-version 1 gives the same file."
            },
            footer = "Example: autonet blob export HEX --car model.car")
    int export(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The blob.") String blob,
            @Option(names = "--car", required = true, paramLabel = "FILE", description = "Output file.") Path car) {
        BlobId id = Parse.blob(blob);
        try {
            Report exported = OutputFile.write(car, file -> {
                Path plain = file.resolveSibling(file.getFileName() + ".blob");

                long size = FileTransfer.run(
                        gateway, equipment.connector(), output, (session, transfer) -> transfer.get(id, plain));
                if (OwnerSeal.of(plain).isPresent()) {
                    throw CliException.users(
                            "NOT_A_READER",
                            "the blob is encrypted to its owner, so nobody could read it on IPFS",
                            "store the file with blob put --public, and export that blob");
                }
                String root = CarFile.write(plain, file);
                return BlobReport.archived(id, root, size, car);
            });
            output.print(exported, car);
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", car, e);
        }
        return 0;
    }

    @Command(
            name = "stat",
            mixinStandardHelpOptions = true,
            description = "Show a blob's fragment locations, zones, owners and expiry.",
            footer = "Example: autonet blob stat HEX")
    int stat(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The blob.") String blob) {
        BlobId id = Parse.blob(blob);
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            output.print(BlobReport.of(known(session, id)));
        }
        return 0;
    }

    private static List<SpreadBlob> known(Session session, BlobId id) {
        List<SpreadBlob> forms = SignedForms.read(session, id);
        if (forms.isEmpty()) {
            throw CliException.users(
                    "NO_SUCH_BLOB",
                    "no node keeps blob " + id + " as shards",
                    "check the id; blobs of training rounds are not erasure-coded, and only blob get finds them");
        }
        return forms;
    }

    /** CLI-13: an owner's latest claim replaces the earlier one, so a shorter time must be asked for explicitly. */
    private static long keepUntil(
            OutputOptions output, BlobOwner who, List<SpreadBlob> forms, Duration time, boolean mayShorten) {
        long wanted = who.network().nowMillis() + time.toMillis();
        long promised = forms.stream().mapToLong(who::claimedUntil).max().orElse(0);
        if (wanted >= promised) {
            return wanted;
        }
        Instant end = Instant.ofEpochMilli(promised);
        output.progress(
                mayShorten
                        ? "it was to be kept until " + end + "; that time is shortened"
                        : "it stays until " + end + " as before; blob pin with --keep shortens that");
        return mayShorten ? wanted : promised;
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List the blobs that an identity has stored.",
            footer = "Example: autonet blob list --as alice")
    int list(@Mixin OutputOptions output, @Mixin GatewayOptions gateway, @Mixin SignerOptions signer) {
        Identity owner = signer.key(equipment.keyFiles()).identity();
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            List<Report> rows = session
                    .await(session.gateway()
                            .listBlobs(ListBlobsRequest.newBuilder()
                                    .setOwner(Ids.bytes(owner.address()))
                                    .build()))
                    .getBlobsList()
                    .stream()
                    .map(blob -> BlobReport.row(blob, owner))
                    .toList();
            output.print(new Report().with("owner", owner).with("blobs", rows));
        }
        return 0;
    }

    @Command(
            name = "pin",
            mixinStandardHelpOptions = true,
            description = {
                "Keep a blob for the given duration from now.",
                "You can also pin a blob that another identity stored."
            },
            footer = "Example: autonet blob pin HEX --as alice --keep 1y")
    int pin(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The blob.") String blob,
            @Option(
                            names = "--keep",
                            paramLabel = "TIME",
                            defaultValue = "30d",
                            description = "For how long, such as 12h, 30d or 2y (default: ${DEFAULT-VALUE}).")
                    String keep) {
        BlobId id = Parse.blob(blob);
        Duration time = Parse.time("--keep", keep);
        try (Session session = gateway.open(equipment.connector())) {
            List<SpreadBlob> forms = known(session, id);
            BlobOwner who = owner(session, signer);
            long until = keepUntil(output, who, forms, time, new GivenFlags(spec).has("--keep"));
            List<SpreadBlob> own = forms.stream().filter(who::claims).toList();
            output.print(BlobReport.of((own.isEmpty() ? forms.subList(0, 1) : own)
                    .stream()
                            .map(form -> who.prolong(who.keep(form, until, forms)))
                            .toList()));
        }
        return 0;
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = {
                "Unpin a blob.",
                "Nodes delete it once no pins remain; an offline node does so when it returns."
            },
            footer = "Example: autonet blob delete HEX --as alice")
    int delete(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The blob.") String blob) {
        BlobId id = Parse.blob(blob);
        try (Session session = gateway.open(equipment.connector())) {
            BlobOwner who = owner(session, signer);
            if (known(session, id).stream().noneMatch(who::claims)) {
                throw CliException.users(
                        "NO_SUCH_BLOB",
                        "blob " + id + " is not kept for " + signer.name(),
                        "see " + Program.called() + " blob list --as " + signer.name());
            }
            who.release(id);
            output.print(
                    new Report().with("blob", id).with("released by", who.key().identity()));
        }
        return 0;
    }

    @Command(
            name = "repair",
            mixinStandardHelpOptions = true,
            description = {"Rebuild a blob's lost fragments now.", "Nodes also repair blobs automatically."},
            footer = "Example: autonet blob repair HEX")
    int repair(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The blob.") String blob) {
        BlobId id = Parse.blob(blob);
        try (Session session = gateway.open(equipment.connector())) {
            var unused = known(session, id);
            var request =
                    RepairBlobRequest.newBuilder().setId(Ids.bytes(id.hash())).build();
            output.print(BlobReport.of(
                    session.await(session.gateway().repairBlob(request)).getBlobsList()));
        }
        return 0;
    }
}
