package computer.autonet.service.migrate;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.v1.ExportManifest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** The checked logs and blobs of an earlier network, and what they add up to (MIGRATE-02). */
public final class LegacyHistory {
    /**
     * What was checked, the balances that follow from it, and the models.
     *
     * @param issued the ATN of the old genesis
     * @param found the ATN that the logs account for
     */
    public record Summary(
            Hash network,
            int processes,
            long entries,
            int blobs,
            Amount issued,
            Amount found,
            List<Balance> balances,
            List<Model> models) {}

    public record Balance(Identity owner, Asset asset, Amount amount) {}

    /** @param present whether the old data has the blob */
    public record Model(ProcessId project, int round, BlobId blob, boolean present) {}

    private final LegacyGenesis genesis;
    private final LegacyLedger ledger;
    private final SortedMap<ProcessId, LegacyMandates> mandates = new TreeMap<>();
    private final SortedMap<ProcessId, LegacyProject> projects = new TreeMap<>();
    private final ExportManifest manifest;
    private final Genesis successor;

    /** @throws IllegalArgumentException if a check fails */
    public LegacyHistory(LegacySource source) throws IOException {
        genesis = source.genesis();
        Optional<ExportManifest> declared = source.manifest();
        if (declared.isPresent()
                && !declared.get().getNetworkId().equals(genesis.networkId().toHex())) {
            throw new IllegalArgumentException("genesis.json is not the genesis of the manifest's network");
        }
        ledger = new LegacyLedger(genesis);
        var chains = new LegacyChains();
        source.forEachEntry(bytes -> {
            LegacyEntry entry = LegacyEntry.parse(bytes);
            chains.add(entry);
            entry.events().list("events").forEach(event -> apply(entry.process(), event));
        });
        ExportManifest found = ExportManifest.newBuilder()
                .setFormat(1)
                .setNetworkId(genesis.networkId().toHex())
                .addAllProcesses(chains.heads())
                .addAllBlobs(checkedBlobs(source))
                .build();
        manifest = declared.map(listed -> matched(listed, found)).orElse(found);
        chains.undelivered().forEach(this::deliver);
        successor = ledger.successor(this::beneficiary);
    }

    private void apply(ProcessId process, LegacyMessage event) {
        String accountEvent = event.get("account").variant();
        String projectEvent = event.get("project").variant();
        if (accountEvent.startsWith("mandate_")) {
            mandates.computeIfAbsent(process, account -> new LegacyMandates())
                    .apply(accountEvent, event.get("account").get(accountEvent));
        } else if (!accountEvent.isEmpty()) {
            ledger.apply(process, accountEvent, event.get("account").get(accountEvent));
        } else if (projectEvent.equals("founded")) {
            projects.put(process, new LegacyProject(event.get("project").get(projectEvent)));
        } else if (!projectEvent.isEmpty() && projects.containsKey(process)) {
            projects.get(process).apply(projectEvent, event.get("project").get(projectEvent));
        }
    }

    private void deliver(LegacyMessage parcel) {
        ledger.deliver(parcel);
        // An escrow can hold money before its project has a log.
        LegacyMessage command = parcel.get("payload").get("ask").get("project");
        if (command.variant().equals("found")) {
            projects.putIfAbsent(parcel.process("receiver"), new LegacyProject(command.get("found")));
        }
    }

    private Hash beneficiary(Hash accountOwner) {
        LegacyProject project = projects.get(new ProcessId(Kind.PROJECT, accountOwner));
        return project == null ? accountOwner : project.owner();
    }

    private static List<String> checkedBlobs(LegacySource source) throws IOException {
        List<String> ids = new ArrayList<>();
        for (Path file : source.blobs()) {
            try (var in = new DigestInputStream(Files.newInputStream(file), Hash.sha256())) {
                in.transferTo(OutputStream.nullOutputStream());
                String id = Hash.of(in.getMessageDigest().digest()).toHex();
                if (!file.endsWith(id)) {
                    throw new IllegalArgumentException("the blob " + file + " does not match its hash");
                }
                ids.add(id);
            }
        }
        return ids;
    }

    /** The declared manifest, which also has the state roots, with every blob that is present. */
    private static ExportManifest matched(ExportManifest declared, ExportManifest found) {
        var logs = new HashSet<>(found.getProcessesList());
        for (ExportManifest.ExportedProcess log : declared.getProcessesList()) {
            if (!logs.remove(log.toBuilder().clearStateRoot().build())) {
                throw new IllegalArgumentException(
                        "the log of " + ProcessId.parse(log.getProcess()) + " does not end where the manifest says");
            }
        }
        if (!logs.isEmpty()) {
            throw new IllegalArgumentException(
                    "the manifest lacks " + logs.iterator().next().getProcess());
        }
        var missing = new TreeSet<>(declared.getBlobsList());
        found.getBlobsList().forEach(missing::remove);
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException("the blob " + Hash.ofHex(missing.first()) + " is missing");
        }
        return declared.toBuilder()
                .clearBlobs()
                .addAllBlobs(found.getBlobsList())
                .build();
    }

    ExportManifest manifest() {
        return manifest;
    }

    Genesis successor() {
        return successor;
    }

    public Summary summary() {
        List<Balance> balances = new ArrayList<>();
        for (Identity owner : successor.endowed()) {
            Optional.ofNullable(successor.allocations().get(owner))
                    .ifPresent(amount -> balances.add(new Balance(owner, Asset.ATN, amount)));
            successor.assetsOf(owner).forEach((asset, amount) -> balances.add(new Balance(owner, asset, amount)));
        }
        Set<String> blobs = Set.copyOf(manifest.getBlobsList());
        List<Model> models = new ArrayList<>();
        projects.forEach((id, project) -> {
            int round = 0;
            for (BlobId model : project.models()) {
                models.add(new Model(id, round++, model, blobs.contains(model.toString())));
            }
        });
        return new Summary(
                genesis.networkId(),
                manifest.getProcessesCount(),
                manifest.getProcessesList().stream()
                        .mapToLong(ExportManifest.ExportedProcess::getEntries)
                        .sum(),
                blobs.size(),
                Tables.at(genesis.terms().issued(), Asset.ATN),
                Tables.at(successor.issued(), Asset.ATN),
                balances,
                models);
    }

    List<MigrationResult.Mandate> mandatesToSign(long nowMillis, Function<Hash, String> signer) {
        List<MigrationResult.Mandate> rows = new ArrayList<>();
        mandates.forEach((account, granted) -> rows.addAll(granted.renewals(ledger.owner(account), nowMillis, signer)));
        return rows;
    }

    List<MigrationResult.Project> projectsToSign(Function<Hash, String> signer) {
        List<MigrationResult.Project> rows = new ArrayList<>();
        projects.forEach((id, project) -> {
            if (project.roundsLeft() > 0) {
                Amount escrow = ledger.total(genesis.account(id.hash()), Asset.ATN);
                rows.add(new MigrationResult.Project(
                        project.owner(), id, project.command(signer.apply(project.owner()), escrow)));
            }
        });
        return rows;
    }
}
