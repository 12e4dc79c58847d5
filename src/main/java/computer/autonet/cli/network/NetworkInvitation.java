package computer.autonet.cli.network;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.terminal.GatewayAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a newcomer needs to reach a network and claim a grant there. The grant is a mandate in the inviter's account, held by a
 * one-time key (INVITE-01).
 *
 * @param authority the CA certificates as PEM; empty without TLS, or if {@code https} gateways rely on the newcomer's own CAs
 * @param checkpoint empty if the network had none yet
 * @param fromSlot the mandate is in this entry of the inviter's log or a later one
 * @param secret random, so that nobody else can derive the key
 * @param proofs whether the newcomer must require proofs; the key does not cover it, so that earlier releases can join
 */
record NetworkInvitation(
        Hash network,
        List<HostPort> gateways,
        Optional<String> authority,
        Optional<Hash> checkpoint,
        Identity inviter,
        long fromSlot,
        Amount grant,
        long expiresMillis,
        Hash secret,
        boolean proofs) {
    static final int VERSION = 1;

    /** A newcomer may wait for each gateway in turn. */
    static final int MAX_GATEWAYS = 32;

    /** The longest name in the DNS, and a port. */
    private static final int MAX_ADDRESS_LENGTH = 260;

    /** The start time that tells an invitation's mandate from others. It has passed on every node's clock. */
    private static final long VALID_FROM_MILLIS = 1;

    NetworkInvitation {
        gateways = List.copyOf(gateways);
    }

    /** INVITE-02: derived from the fields of version 1, so that an altered invitation holds no mandate. */
    Ed25519Key key() {
        return Ed25519Key.ofSeed(
                Hash.digest("autonet/invitation/1" + keyFields()).toArray());
    }

    boolean hasTls() {
        return authority.isPresent() || gateways.stream().allMatch(HostPort::https);
    }

    Mandate mandate() {
        return new Mandate(
                key().identity(),
                List.of(Right.TRANSFER),
                Optional.empty(),
                grant,
                VALID_FROM_MILLIS,
                expiresMillis,
                0,
                Asset.ATN);
    }

    static boolean isGrant(Mandate mandate) {
        return mandate.fromMillis() == VALID_FROM_MILLIS && mandate.rights().equals(List.of(Right.TRANSFER));
    }

    String toJson() {
        return (proofs ? keyFields().put("proofs", true) : keyFields()).toString();
    }

    /** The key depends on their exact text, so another form needs another version. */
    private ObjectNode keyFields() {
        return JSON.createObjectNode()
                .put("version", VERSION)
                .put("network", network.toHex())
                .put("gateways", GatewayAddress.format(gateways))
                .put("ca", authority.orElse(""))
                .put("checkpoint", checkpoint.map(Hash::toHex).orElse(""))
                .put("inviter", inviter.address().toHex())
                .put("fromSlot", fromSlot)
                .put("grant", grant.toString())
                .put("expiresMillis", expiresMillis)
                .put("secret", secret.toHex());
    }

    /** @throws IllegalArgumentException if a field is missing or invalid */
    static NetworkInvitation fromJson(JsonNode json) {
        long fromSlot = json.required("fromSlot").asLong(-1);
        if (fromSlot < 0) {
            throw new IllegalArgumentException("fromSlot is not a slot");
        }
        return new NetworkInvitation(
                Hash.ofHex(json.required("network").asText()),
                gateways(json.required("gateways").asText()),
                optional(json, "ca"),
                optional(json, "checkpoint").map(Hash::ofHex),
                Identity.ofHex(json.required("inviter").asText()),
                fromSlot,
                Amount.parseTokens(json.required("grant").asText()),
                json.required("expiresMillis").asLong(),
                Hash.ofHex(json.required("secret").asText()),
                json.path("proofs").asBoolean() && optional(json, "checkpoint").isPresent());
    }

    /** INVITE-03: whether an invitation can hold these comma-separated gateways. */
    static boolean canList(String gateways) {
        String[] addresses = gateways.split(",", MAX_GATEWAYS + 1);
        return addresses.length <= MAX_GATEWAYS
                && Stream.of(addresses).allMatch(address -> address.length() <= MAX_ADDRESS_LENGTH);
    }

    private static List<HostPort> gateways(String list) {
        if (!canList(list)) {
            throw new IllegalArgumentException("the gateways are too many or too long");
        }
        return Stream.of(list.split(",", -1)).map(HostPort::parseGateway).toList();
    }

    private static Optional<String> optional(JsonNode json, String field) {
        return Optional.of(json.required(field).asText()).filter(text -> !text.isEmpty());
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return "invitation of " + inviter.brief() + " to " + network.brief();
    }
}
