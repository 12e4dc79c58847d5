package computer.autonet.client;

import static computer.autonet.testkit.People.ALICE;
import static computer.autonet.testkit.People.BOB;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.testkit.HybridKeys;
import computer.autonet.testkit.KnownRsaKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** An entry that a gateway shows as evidence for {@link #OFFER}. Java and both SDKs must judge each alike. */
record ShownOffer(String name, boolean genuine, Hash provider, ProcessId log, Bytes entry) {
    static final MarketOffer OFFER = offer("offered");

    private static MarketOffer offer(String seed) {
        return new MarketOffer(
                Amount.ofTokens(1),
                1,
                1,
                HybridKey.ofSeed(Hash.digest(seed).toArray()).publicKey());
    }

    static List<ShownOffer> all(Hash network, ProcessId market) {
        List<ShownOffer> all = new ArrayList<>();
        Hash other = Hash.digest("other");
        Amount stake = Amount.ofTokens(1);
        for (SigningKey key :
                List.of(ALICE, KnownRsaKey.get(), Secp256k1Key.ofSeed(other.toArray()), HybridKeys.of("dora"))) {
            Hash provider = key.identity().address();
            ProcessId account = ProcessId.owned(Kind.ACCOUNT, network, provider);
            for (ProcessId log : List.of(account, market)) {
                Function<MarketOffer, Command> command = offer -> log.equals(market)
                        ? new MarketCommand.Offer(offer)
                        : MarketCommand.Join.lock(market, stake, offer);
                Bytes genuine = sign(key, network, log, command.apply(OFFER));
                Map.of(
                                "genuine", genuine,
                                "bad signature", withBadSignature(genuine),
                                "other key", sign(key, network, log, command.apply(offer("other"))),
                                "other signer", sign(BOB, network, log, command.apply(OFFER)),
                                "other network", sign(key, other, log, command.apply(OFFER)),
                                "other target",
                                        sign(key, network, new ProcessId(log.kind(), other), command.apply(OFFER)),
                                "other market",
                                        sign(
                                                key,
                                                network,
                                                account,
                                                MarketCommand.Join.lock(
                                                        new ProcessId(market.kind(), other), stake, OFFER)))
                        .forEach((name, message) -> all.add(new ShownOffer(
                                name + " in " + log.kind() + " with "
                                        + key.getClass().getSimpleName(),
                                message.equals(genuine),
                                provider,
                                log,
                                entry(log, message))));
            }
        }
        return all;
    }

    static Bytes sign(SigningKey key, Hash network, ProcessId target, Command command) {
        return MessageCodec.sign(key, network, target, command, 1, 1).raw();
    }

    static Bytes withBadSignature(Bytes message) {
        byte[] bytes = message.toArray();
        bytes[40] ^= 1;
        return Bytes.of(bytes);
    }

    /** An entry with a correct hash, which anybody can compute. */
    static Bytes entry(ProcessId log, Bytes message) {
        var input = ((MessageCodec.Accepted) MessageCodec.parse(message)).input();
        var draft = new Draft(
                1, 1, 0, Optional.empty(), input, List.of(), Optional.empty(), 0, List.of(), Optional.empty());
        return EntryCodec.seal(log, draft, log.hash()).stored();
    }

    String toCsv() {
        return String.join(
                ",",
                name,
                String.valueOf(genuine),
                provider.toHex(),
                OFFER.key().toHex(),
                log.hash().toHex(),
                entry.toHex());
    }
}
