package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.base.HostPort;
import computer.autonet.support.UserError;
import java.util.List;
import org.apache.pekko.actor.Address;

/** The nodes that a node asks to let it into their cluster. */
final class SeedNodes {
    private SeedNodes() {}

    /**
     * As the settings name them.
     *
     * @throws UserError if one is no address
     */
    static List<Address> of(Config config) {
        return config.getStringList("autonet.cluster.seeds").stream()
                .map(SeedNodes::address)
                .toList();
    }

    static Address address(String seed) {
        try {
            HostPort at = HostPort.parse(seed);
            return new Address("pekko", Node.SYSTEM, at.bracketed(), at.port());
        } catch (IllegalArgumentException e) {
            throw new UserError("CONFIG_INVALID", "autonet.cluster.seeds: " + e.getMessage(), e);
        }
    }
}
