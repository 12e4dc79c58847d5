package computer.autonet.service.cloud;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.StrictJson;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.workload.WorkloadException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a provider has verified about one pinned circle, and keeps across restarts (CLOUD-16, CLOUD-17).
 *
 * @param pin the operator's pin, from which the signers were followed
 * @param bases of the current and earlier verified signers, newest first
 * @param carried digests of outstanding proposals that had enough signatures before the signers changed
 * @param newest one row for each deployment with a signed version
 */
record CircleMemory(
        Hash pin, CircleSigners signers, List<Hash> bases, Set<Hash> carried, Map<ProcessId, Version> newest) {
    private static final int MAX_BYTES = 64 << 20;

    /** Far more changes than take effect while one proposal is open. */
    private static final int MAX_BASES = 64;

    /** @param digest of the proposal that approved it */
    record Version(long number, Hash digest) {}

    /** Reads the file, if there is one. A new pin replaces the signers and keeps the versions. */
    static CircleMemory read(Path file, ProcessId circle, Hash pin) throws IOException {
        if (Files.notExists(file)) {
            return new CircleMemory(pin, CircleSigners.NONE, List.of(), Set.of(), Map.of());
        }
        try {
            CircleMemory saved = parse(StrictJson.read(
                    new String(BoundedInput.read(file, MAX_BYTES, "a circle's record"), StandardCharsets.UTF_8)));
            return saved.pin.equals(pin) || saved.signers.pin(circle).equals(pin)
                    ? new CircleMemory(pin, saved.signers, saved.bases, saved.carried, saved.newest)
                    : new CircleMemory(pin, CircleSigners.NONE, List.of(), Set.of(), saved.newest);
        } catch (IllegalArgumentException e) {
            throw new WorkloadException(
                    "FILE_DAMAGED",
                    file + " cannot be read: " + e.getMessage(),
                    "restore it, or delete it and get a current pin; the provider then forgets which versions it has seen");
        }
    }

    private static CircleMemory parse(StrictJson json) {
        json.object(Set.of("pin", "members", "threshold", "lastChange", "bases", "carried", "newest"));
        Map<ProcessId, Version> newest = new HashMap<>();
        for (StrictJson row : json.items("newest")) {
            newest.put(
                    row.field("deployment", "", ProcessId::parse),
                    new Version(row.field("version", "", Long::parseLong), row.field("digest", "", Hash::ofHex)));
        }
        return new CircleMemory(
                json.field("pin", "", Hash::ofHex),
                new CircleSigners(
                        json.items("members").stream()
                                .map(item -> new Identity(item.as(Hash::ofHex)))
                                .toList(),
                        json.field("threshold", "", Integer::parseInt),
                        json.field("lastChange", "", Long::parseLong)),
                json.items("bases").stream().map(item -> item.as(Hash::ofHex)).toList(),
                json.items("carried").stream().map(item -> item.as(Hash::ofHex)).collect(Collectors.toSet()),
                newest);
    }

    void write(Path file) throws IOException {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("pin", pin.toHex())
                .put("threshold", signers.threshold())
                .put("lastChange", signers.lastChange());
        signers.members().stream().map(member -> member.address().toHex()).forEach(json.putArray("members")::add);
        bases.stream().map(Hash::toHex).forEach(json.putArray("bases")::add);
        carried.stream().map(Hash::toHex).forEach(json.putArray("carried")::add);
        ArrayNode rows = json.putArray("newest");
        newest.forEach((deployment, version) -> rows.addObject()
                .put("deployment", deployment.toString())
                .put("version", version.number())
                .put("digest", version.digest().toHex()));
        WholeFile.replace(file, ByteBuffer.wrap((json + "\n").getBytes(StandardCharsets.UTF_8)));
    }

    /** Whether the signers behind the pin are known. */
    boolean isAnchored() {
        return !signers.equals(CircleSigners.NONE);
    }

    CircleMemory with(CircleSigners next, Set<Hash> stillSigned) {
        List<Hash> known = Stream.concat(Stream.of(next.basis()), bases.stream())
                .limit(MAX_BASES)
                .toList();
        return new CircleMemory(pin, next, known, stillSigned, newest);
    }

    CircleMemory with(ProcessId deployment, Version version) {
        var rows = new HashMap<>(newest);
        rows.put(deployment, version);
        return new CircleMemory(pin, signers, bases, carried, rows);
    }
}
