package computer.autonet.adapter.chain;

import static computer.autonet.support.JsonMappers.JSON;

import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.bridge.BridgeContracts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.web3j.protocol.core.methods.response.Log;

/**
 * BRIDGE-17: a file with a contract's finalized logs, so that a restart needs only the blocks since. It is a cache: if it cannot be
 * used, the logs are read from the chain again.
 */
record AnchorArchive(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(AnchorArchive.class);

    /** What decoding needs of a log. */
    record SavedLog(List<String> topics, String data) {
        SavedLog {
            topics = List.copyOf(topics);
        }

        static SavedLog of(Log log) {
            return new SavedLog(log.getTopics(), log.getData());
        }

        Log toLog() {
            var log = new Log();
            log.setTopics(topics);
            log.setData(data);
            return log;
        }
    }

    /** All logs of the blocks before {@code nextBlock}, of the contract that was deployed at that time. */
    record Content(long deployedSeconds, long nextBlock, List<SavedLog> logs) {
        Content {
            logs = List.copyOf(logs);
        }
    }

    static AnchorArchive in(Path folder, BridgeContracts contracts) {
        return new AnchorArchive(folder.resolve(
                "events-" + contracts.chainId() + "-" + contracts.anchor().toHex() + ".json"));
    }

    Optional<Content> load() {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(JSON.readValue(Files.readAllBytes(file), Content.class));
        } catch (IOException e) {
            LOG.warn("{} cannot be read, so all events are read from the chain again: {}", file, e.getMessage());
            return Optional.empty();
        }
    }

    void save(Content content) {
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            WholeFile.replace(file, ByteBuffer.wrap(JSON.writeValueAsBytes(content)));
        } catch (IOException e) {
            LOG.warn("{} cannot be written, so a restart needs the chain's older events: {}", file, e.getMessage());
        }
    }
}
