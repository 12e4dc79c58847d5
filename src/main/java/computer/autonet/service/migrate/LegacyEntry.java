package computer.autonet.service.migrate;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.TerminalText;
import java.io.IOException;
import java.time.Instant;

/** A log entry of the earlier format with its three parts decoded. */
public record LegacyEntry(LegacyMessage stored, LegacyMessage input, LegacyMessage events, LegacyMessage outbox) {
    /** @throws IllegalArgumentException if the bytes are not an entry, or do not match its hash */
    public static LegacyEntry parse(byte[] bytes) {
        LegacyMessage stored = LegacyMessage.parse("Entry", bytes);
        if (!hashOf(stored).equals(stored.hash("hash"))) {
            throw new IllegalArgumentException(
                    "entry " + stored.number("slot") + " of " + stored.process("process") + " does not match its hash");
        }
        return new LegacyEntry(
                stored,
                LegacyMessage.parse("EntryInput", stored.bytes("input")),
                LegacyMessage.parse("EntryEvents", stored.bytes("events")),
                LegacyMessage.parse("EntryOutbox", stored.bytes("outbox")));
    }

    private static Hash hashOf(LegacyMessage stored) {
        return Commitment.tagged("autonet/entry/1")
                .with(stored.process("process").hash())
                .with(stored.number("slot"))
                .with(stored.number("epoch"))
                .with(stored.number("timestamp_millis"))
                .with(Hash.digest(stored.bytes("input")))
                .with(Hash.digest(stored.bytes("events")))
                .with(Hash.digest(stored.bytes("outbox")))
                .with(stored.hash("previous"))
                .hash();
    }

    ProcessId process() {
        return stored.process("process");
    }

    long slot() {
        return stored.number("slot");
    }

    Hash hash() {
        return stored.hash("hash");
    }

    /** One line of JSON. The three parts are in protobuf's JSON form, so their bytes are base64. */
    public String json() throws IOException {
        ObjectNode line = JSON.createObjectNode()
                .put("process", process().toString())
                .put("slot", slot())
                .put(
                        "time",
                        Instant.ofEpochMilli(stored.number("timestamp_millis")).toString())
                .put("hash", hash().toHex());
        line.set("input", JSON.readTree(input.json()));
        line.setAll((ObjectNode) JSON.readTree(events.json()));
        line.setAll((ObjectNode) JSON.readTree(outbox.json()));
        return TerminalText.escape(line.toString());
    }
}
