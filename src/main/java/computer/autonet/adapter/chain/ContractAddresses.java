package computer.autonet.adapter.chain;

import static computer.autonet.support.JsonMappers.JSON;
import static computer.autonet.support.JsonMappers.PRETTY_JSON;

import com.fasterxml.jackson.annotation.JsonInclude;
import computer.autonet.port.ChainException;
import computer.autonet.port.ChainException.Reason;
import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the contracts on a chain, which {@code autonet chain} prints and writes to a file.
 *
 * @param rounds the round registry; null in a deployment that predates it, whose bridge cannot settle a network
 * @param firstBlock no event of these contracts is in an earlier block
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ContractAddresses(
        long chainId,
        String emission,
        String token,
        String dao,
        String timelock,
        String staking,
        String tasks,
        String engine,
        String rewards,
        String traps,
        String disputes,
        String bridge,
        String shards,
        @Nullable String rounds,
        long firstBlock) {
    /** Reads what {@link #write} wrote. */
    public static ContractAddresses read(Path file) {
        try {
            return JSON.readValue(file.toFile(), ContractAddresses.class);
        } catch (IOException e) {
            throw new ChainException(
                    Reason.FOLDER_UNUSABLE, file + " holds no addresses", "remove it and deploy again", e);
        }
    }

    /** Writes them whole or not at all. */
    public void write(Path file) {
        try {
            WholeFile.replace(file, StandardCharsets.UTF_8.encode(toJson() + "\n"));
        } catch (IOException e) {
            throw new ChainException(
                    Reason.FOLDER_UNUSABLE, file + " cannot be written", "free space there, or name another file", e);
        }
    }

    public String toJson() {
        try {
            return PRETTY_JSON.writeValueAsString(this);
        } catch (IOException e) {
            throw new IllegalStateException("addresses always have a form in JSON", e);
        }
    }
}
