package computer.autonet.cli;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Cid;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkInfo;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.ReleaseBlobRequest;
import computer.autonet.v1.RepairBlobRequest;
import computer.autonet.v1.SpreadBlob;
import computer.autonet.v1.StatBlobRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet blob}: bytes that the network keeps. */
@Command(
        name = "blob",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = {
            "Have nodes keep files for you, and get them back.",
            "A blob is named by the SHA-256 of its bytes, or by the same as a CID."
        })
final class BlobCommands implements Runnable {
    /** Of an audit: whoever lacks half of the chunks is found out in 15 of 16. */
    private static final int SAMPLES = 4;

    /** How long a node has for the answer to an audit, if the period is long enough. */
    private static final long ANSWER_MILLIS = Duration.ofMinutes(10).toMillis();

    /** BLOB-09: what a CID names that is the blob's own, and not that of a list of blocks. */
    private static final String RAW = "raw bytes";

    private final Equipment equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    BlobCommands(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "give a command: put, get, export, stat, list, pin, pay, delete or repair");
    }

    /** Who says so, and when: what a signed wish needs besides. */
    private record Signer(SigningKey key, NetworkInfo network) {
        Bytes keep(BlobId blob, long size, Policy policy, Duration time) {
            long now = network.nowMillis();
            return StorageCodec.sign(key, network.id(), Wish.spread(blob, size, policy, now + time.toMillis()), now);
        }
    }

    @Command(
            name = "pay",
            mixinStandardHelpOptions = true,
            description = {
                "Pay the nodes that keep blobs, as long as they show that they have them.",
                "What all periods cost is locked, and what was not earned returns.",
                "Blobs whose shards are on the same nodes share an agreement, so these answer once for all of them."
            },
            footer = "Example: autonet blob pay HEX --as alice --price 0.01 --periods 365 --period 1d")
    int pay(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", arity = "1..*", description = "The blobs.") List<String> blobs,
            @Option(
                            names = "--price",
                            paramLabel = "ATN",
                            description = "For one shard and one period (default: what its keepers ask).")
                    @Nullable
                    String price,
            @Option(
                            names = "--bond",
                            paramLabel = "ATN",
                            description = "What a node locks for each shard (default: 1, or all it can earn if less).")
                    @Nullable
                    String bond,
            @Option(
                            names = "--periods",
                            paramLabel = "N",
                            defaultValue = "28",
                            description = "How often nodes are asked and paid (default: ${DEFAULT-VALUE}).")
                    int periods,
            @Option(
                            names = "--period",
                            paramLabel = "TIME",
                            defaultValue = "1d",
                            description = "In hours, days or years (default: ${DEFAULT-VALUE}).")
                    String period,
            @Option(
                            names = "--project",
                            paramLabel = "PROJECT",
                            description = "A project of yours whose escrow pays; default: you do.")
                    @Nullable
                    String project) {
        List<BlobId> ids = blobs.stream().map(Parse::blob).distinct().toList();
        long each = Parse.time("--period", period).toMillis();
        try (Session session = gateway.open(equipment.connector())) {
            Signer who = signer(session, signer);
            var payer = new Payer(
                    session,
                    who.key(),
                    Optional.ofNullable(project).map(named -> session.process(Kind.PROJECT, named)));
            List<Report> rows = new ArrayList<>();
            Amount locked = Amount.ZERO;
            for (PaidTogether group :
                    PaidTogether.of(ids.stream().map(id -> known(session, id)).toList())) {
                int shards = group.kept().size();
                Amount pay = price == null
                        ? asked(session, group, each)
                        : Parse.amount(price).share(shards, 1);
                var terms = new AgreementTerms(
                        group.kept(),
                        group.places(),
                        pay,
                        bond == null
                                ? Amount.ofTokens(shards).min(pay.share(periods, 1))
                                : Parse.amount(bond).share(shards, 1),
                        periods,
                        each,
                        SAMPLES,
                        Math.min(ANSWER_MILLIS, each / 2));
                long until = terms.endMillis(who.network().nowMillis());
                ProcessId agreement = found(session, who, payer, group, terms, until);
                // Those after it may fail.
                output.progress("agreement " + agreement + " pays for " + Report.count(shards, "blob"));
                locked = locked.plus(terms.whole());
                group.blobs()
                        .forEach(blob -> rows.add(new Report()
                                .with("blob", new BlobId(Ids.hash(blob.getId())))
                                .with("agreement", agreement)
                                .with("pays", terms.price())
                                .with("until", Instant.ofEpochMilli(until))));
            }
            output.print(new Report().with("locked", locked).with("blobs", rows));
        }
        return 0;
    }

    /** An agreement of which the keepers of its blobs know. */
    private static ProcessId found(
            Session session, Signer who, Payer payer, PaidTogether group, AgreementTerms terms, long untilMillis) {
        ProcessId agreement = payer.found(terms);
        try {
            for (SpreadBlob blob : group.blobs()) {
                Wish wish = Wish.spread(
                                new BlobId(Ids.hash(blob.getId())),
                                blob.getSize(),
                                PaidTogether.policy(blob),
                                untilMillis + terms.periodMillis())
                        .paidBy(agreement.hash());
                Bytes signed = StorageCodec.sign(
                        who.key(), who.network().id(), wish, who.network().nowMillis());
                var unused = session.await(session.gateway()
                        .prolongBlob(ProlongBlobRequest.newBuilder()
                                .setKeep(Ids.bytes(signed))
                                .build()));
            }
        } catch (RuntimeException e) {
            // Nobody would ever earn what is locked.
            payer.end(agreement);
            throw e;
        }
        return agreement;
    }

    /** What keepers take for a place and a period. */
    private static Amount asked(Session session, PaidTogether group, long periodMillis) {
        var prices = new HashMap<String, Amount>();
        ProviderCommands.nodes(session)
                .forEach(node ->
                        ProviderCommands.storage(node).ifPresent(offer -> prices.put(node.getId(), offer.price())));
        SpreadBlob first = group.blobs().get(0);
        List<Amount> asked = first.getKeepersList().stream()
                .map(keeper -> prices.getOrDefault(keeper.getNode(), Amount.ZERO))
                .toList();
        long chunks = group.kept().stream().mapToLong(KeptBlob::chunks).sum();
        Amount price = AgreementTerms.price(AgreementTerms.fair(asked, first.getData()), chunks, periodMillis);
        if (price.isZero()) {
            throw CliException.users(
                    "PRICE_MISSING",
                    "enough of those who keep the blob ask for nothing",
                    "say what you pay with --price");
        }
        return price;
    }

    private Signer signer(Session session, SignerOptions options) {
        return new Signer(
                options.key(equipment.keyFiles()),
                session.await(session.client().network()));
    }

    @Command(
            name = "put",
            mixinStandardHelpOptions = true,
            description = {
                "Have a file spread over nodes.",
                "With --policy K+M it is cut into K+M shards, of which any K give it back.",
                "If it is broken off, the same command sends only what the node does not have yet.",
                "If --gateway names several with commas and one ends meanwhile, all is sent to the next."
            },
            footer = "Example: autonet blob put model.bin --as alice --policy 4+1 --keep 30d")
    int put(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "FILE", description = "What to store.") Path file,
            @Option(
                            names = "--policy",
                            paramLabel = "K+M",
                            description =
                                    "Shards that are needed, and how many more there are (default: 1+1, two copies,"
                                            + " of what is small or kept for less than a day; else 2+1, 4+1 or 10+4, as"
                                            + " there are nodes).")
                    @Nullable
                    String policy,
            @Option(
                            names = "--small",
                            paramLabel = "MIB",
                            defaultValue = "1",
                            description = "What has fewer MiB is small (default: ${DEFAULT-VALUE}).")
                    int small,
            @Option(
                            names = "--keep",
                            paramLabel = "TIME",
                            defaultValue = "30d",
                            description = "For how long, in hours, days or years (default: ${DEFAULT-VALUE}).")
                    String keep,
            @Option(
                            names = "--encrypt-to",
                            paramLabel = "OWNER",
                            description = "Only these can read it: names in the keystore or addresses, each with a"
                                    + " registered encryption key.")
                    @Nullable
                    List<String> readers) {
        Parse.readable(file);
        Optional<Policy> wanted = Optional.ofNullable(policy).map(Parse::policy);
        Duration time = Parse.time("--keep", keep);
        BiFunction<Session, Long, Policy> spread = (session, size) -> wanted.orElseGet(() -> Policy.usual(
                size, time, (long) small << 20, ProviderCommands.nodes(session).count()));
        try {
            if (readers == null || readers.isEmpty()) {
                output.print(put(output, gateway, signer, file, spread, time));
                return 0;
            }
            List<Bytes> keys = keys(gateway, signer, readers);
            Path sealed = Files.createTempFile("autonet-", ".sealed");
            try {
                FileReaders.seal(file, sealed, keys, equipment.compression());
                output.print(put(output, gateway, signer, sealed, spread, time)
                        .with("encrypted to", Report.count(keys.size(), "reader")));
            } finally {
                Files.delete(sealed);
            }
        } catch (IOException e) {
            throw CliException.users("FILE_UNREADABLE", file + " cannot be read (" + e + ")", "name another file");
        }
        return 0;
    }

    private List<Bytes> keys(GatewayOptions gateway, SignerOptions signer, List<String> readers) {
        try (Session session = gateway.open(equipment.connector())) {
            return readers.stream()
                    .map(reader -> FileReaders.key(session, signer.owner(equipment.keyFiles(), reader)))
                    .toList();
        }
    }

    private Report put(
            OutputOptions output,
            GatewayOptions gateway,
            SignerOptions signer,
            Path file,
            BiFunction<Session, Long, Policy> spread,
            Duration time)
            throws IOException {
        BlobId id = FileTransfer.idOf(file);
        long size = Files.size(file);
        SigningKey key = signer.key(equipment.keyFiles());
        return FileTransfer.run(gateway, equipment.connector(), output, (session, transfer) -> {
            Bytes signed = new Signer(key, session.await(session.client().network()))
                    .keep(id, size, spread.apply(session, size), time);
            return report(transfer.put(id, file, size, signed).getSpread());
        });
    }

    @Command(
            name = "get",
            mixinStandardHelpOptions = true,
            description = {
                "Fetch a blob; its hash is checked.",
                "A transfer that was broken off goes on where it ended, if the same --out is given;",
                "if --gateway names several with commas and one ends, it does so by itself at the next."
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
            @Option(names = "--out", required = true, paramLabel = "FILE", description = "Where to write it.") Path out,
            @Option(
                            names = "--open-as",
                            paramLabel = "NAME",
                            description = "Decrypt it with this identity's key, if it is encrypted.")
                    @Nullable
                    String reader,
            @Option(
                            names = "--layer",
                            paramLabel = "NAME",
                            description = "Of a model in the safetensors format only this tensor, or all whose names"
                                    + " go on after a dot. Nobody can check it without the rest: name a node that you"
                                    + " trust with --gateway.")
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
                if (reader != null) {
                    try (Session session = gateway.open(equipment.connector())) {
                        FileReaders.open(
                                session, keystore.signer(equipment.keyFiles(), reader), file, equipment.compression());
                    }
                } else if (layer == null && FileReaders.isSealed(file)) {
                    fetched.with("encrypted", "--open-as NAME decrypts it for whom it is written to");
                }
                return fetched;
            });
            output.print(got, out);
        } catch (IOException e) {
            throw CliException.users(
                    "FILE_NOT_WRITTEN", out + " cannot be written (" + e + ")", "choose another --out");
        }
        return 0;
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = {
                "Write a blob as an archive that IPFS imports (CARv1).",
                "Its root is the CID that ipfs add --cid-version 1 gives the same file."
            },
            footer = "Example: autonet blob export HEX --car model.car")
    int export(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The blob.") String blob,
            @Option(names = "--car", required = true, paramLabel = "FILE", description = "Where to write it.")
                    Path car) {
        BlobId id = Parse.blob(blob);
        try {
            Report exported = OutputFile.write(car, file -> {
                Path plain = file.resolveSibling(file.getFileName() + ".blob");
                Path unfinished = file.resolveSibling(file.getFileName() + ".part");
                long size = FileTransfer.run(
                        gateway, equipment.connector(), output, (session, transfer) -> transfer.get(id, plain));
                String root = CarFile.write(plain, unfinished);
                Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
                Files.delete(plain);
                return new Report()
                        .with("blob", id)
                        .with("root", root)
                        .with("root kind", root.equals(Cid.of(id)) ? RAW : "UnixFS root")
                        .with("bytes", size)
                        .with("file", car);
            });
            output.print(exported, car);
        } catch (IOException e) {
            throw CliException.users(
                    "FILE_NOT_WRITTEN", car + " cannot be written (" + e + ")", "choose another --car");
        }
        return 0;
    }

    @Command(
            name = "stat",
            mixinStandardHelpOptions = true,
            description = "Show who keeps which shard of a blob, for whom and until when.",
            footer = "Example: autonet blob stat HEX")
    int stat(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The blob.") String blob) {
        BlobId id = Parse.blob(blob);
        try (Session session = gateway.open(equipment.connector())) {
            output.print(report(known(session, id)));
        }
        return 0;
    }

    private static SpreadBlob known(Session session, BlobId id) {
        return session
                .await(session.gateway()
                        .statBlob(StatBlobRequest.newBuilder()
                                .setId(Ids.bytes(id.hash()))
                                .build()))
                .getBlobsList()
                .stream()
                .findFirst()
                .orElseThrow(() -> CliException.users(
                        "NO_SUCH_BLOB",
                        "no node keeps blob " + id + " as shards",
                        "check the id; what rounds store is kept whole, and only blob get finds it"));
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List what an identity has had spread over nodes.",
            footer = "Example: autonet blob list --as alice")
    int list(@Mixin OutputOptions output, @Mixin GatewayOptions gateway, @Mixin SignerOptions signer) {
        Identity owner = signer.key(equipment.keyFiles()).identity();
        try (Session session = gateway.open(equipment.connector())) {
            List<Report> rows = session
                    .await(session.gateway()
                            .listBlobs(ListBlobsRequest.newBuilder()
                                    .setOwner(Ids.bytes(owner.address()))
                                    .build()))
                    .getBlobsList()
                    .stream()
                    .map(blob -> new Report()
                            // Whole, so that it can be given to other commands.
                            .with("blob", new BlobId(Ids.hash(blob.getId())).toString())
                            .with("bytes", blob.getSize())
                            .with("policy", blob.getData() + "+" + blob.getParity())
                            .with("shards", shards(blob).size())
                            .with("until", until(blob, owner.address())))
                    .toList();
            output.print(new Report().with("owner", owner).with("blobs", rows));
        }
        return 0;
    }

    private static Instant until(SpreadBlob blob, Hash owner) {
        return blob.getClaimsList().stream()
                .filter(claim -> Ids.hash(claim.getOwner()).equals(owner))
                .map(claim -> Instant.ofEpochMilli(claim.getUntilMillis()))
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    @Command(
            name = "pin",
            mixinStandardHelpOptions = true,
            description = {
                "Have a blob kept for so long from now on.",
                "That of somebody else is then kept for you, too."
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
                            description = "For how long, in hours, days or years (default: ${DEFAULT-VALUE}).")
                    String keep) {
        BlobId id = Parse.blob(blob);
        Duration time = Parse.time("--keep", keep);
        try (Session session = gateway.open(equipment.connector())) {
            SpreadBlob there = known(session, id);
            Bytes signed = signer(session, signer)
                    .keep(id, there.getSize(), new Policy(there.getData(), there.getParity()), time);
            output.print(report(session.await(session.gateway()
                            .prolongBlob(ProlongBlobRequest.newBuilder()
                                    .setKeep(Ids.bytes(signed))
                                    .build()))
                    .getBlob()));
        }
        return 0;
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = {
                "Say that you do not need a blob any more.",
                "Nodes delete it when nobody else wants it kept; one that is away does so when it is back."
            },
            footer = "Example: autonet blob delete HEX --as alice")
    int delete(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The blob.") String blob) {
        BlobId id = Parse.blob(blob);
        try (Session session = gateway.open(equipment.connector())) {
            Signer who = signer(session, signer);
            boolean kept = known(session, id).getClaimsList().stream()
                    .anyMatch(claim -> Ids.hash(claim.getOwner())
                            .equals(who.key().identity().address()));
            if (!kept) {
                throw CliException.users(
                        "NO_SUCH_BLOB", "blob " + id + " is not kept for " + signer.name(), "see 'autonet blob list'");
            }
            Bytes signed = StorageCodec.signRelease(
                    who.key(), who.network().id(), id, who.network().nowMillis());
            var unused = session.await(session.gateway()
                    .releaseBlob(ReleaseBlobRequest.newBuilder()
                            .setRelease(Ids.bytes(signed))
                            .build()));
            output.print(
                    new Report().with("blob", id).with("released by", who.key().identity()));
        }
        return 0;
    }

    @Command(
            name = "repair",
            mixinStandardHelpOptions = true,
            description = {
                "Have the lost shards of a blob made anew.",
                "Nodes do so by themselves; this does not wait for them."
            },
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
            output.print(
                    report(session.await(session.gateway().repairBlob(request)).getBlobs(0)));
        }
        return 0;
    }

    private static Map<Integer, List<SpreadBlob.Keeper>> shards(SpreadBlob blob) {
        return blob.getKeepersList().stream()
                .collect(Collectors.groupingBy(SpreadBlob.Keeper::getShard, TreeMap::new, Collectors.toList()));
    }

    private static Report report(SpreadBlob blob) {
        var id = new BlobId(Ids.hash(blob.getId()));
        Map<Integer, List<SpreadBlob.Keeper>> shards = shards(blob);
        return new Report()
                .with("blob", id)
                .with("cid", Cid.of(id))
                .with("cid kind", RAW)
                .with("bytes", blob.getSize())
                .with("stored bytes", blob.getStored())
                .with("policy", blob.getData() + "+" + blob.getParity())
                .with("shards", shards.size() + " of " + (blob.getData() + blob.getParity()))
                .with("survives", "the loss of " + Report.count(blob.getSurvives(), "node"))
                .with(
                        "claims",
                        blob.getClaimsList().stream()
                                .map(claim -> new Report()
                                        .with("owner", new Identity(Ids.hash(claim.getOwner())))
                                        .with("until", Instant.ofEpochMilli(claim.getUntilMillis())))
                                .toList())
                .with(
                        "keepers",
                        blob.getKeepersList().stream()
                                .sorted(Comparator.comparing(SpreadBlob.Keeper::getShard))
                                .map(keeper -> new Report()
                                        .with("shard", keeper.getShard())
                                        .with("node", keeper.getNode())
                                        .with("address", keeper.getAddress()))
                                .toList());
    }
}
