package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.FirstGenesis;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Genesis files with and without other assets than ATN. */
class GenesisCodecTest {
    private static final Identity ALICE = new Identity(Hash.digest("alice"));
    private static final Identity BOB = new Identity(Hash.digest("bob"));
    private static final Asset GOLD = new Asset(Hash.digest("gold"));

    private static Genesis genesis(SortedMap<Asset, SortedMap<Identity, Amount>> assets) {
        var atn = new TreeMap<>(Map.of(ALICE, Amount.parseTokens("12.5")));
        return FirstGenesis.of("codec", 1, atn, assets, BOB, List.of());
    }

    private static Genesis withGold() {
        var seven = new Amount(BigInteger.valueOf(7));
        return genesis(new TreeMap<>(Map.of(GOLD, new TreeMap<>(Map.of(ALICE, seven, BOB, seven)))));
    }

    @Test
    void gen01AFileGivesBackTheNetworkThatItWasWrittenFrom() {
        for (Genesis genesis : List.of(genesis(new TreeMap<>()), withGold())) {
            Genesis back = GenesisCodec.fromJson(GenesisCodec.toJson(genesis));
            assertThat(back.networkId()).isEqualTo(genesis.networkId());
            assertThat(back.issued()).isEqualTo(genesis.issued());
        }
        assertThat(GenesisCodec.toJson(genesis(new TreeMap<>())))
                .as("a file without other assets is what it was")
                .doesNotContain("assets");
    }

    @Test
    void gen04WhatSomebodyBeginsWithStandsOnce() {
        String json = GenesisCodec.toJson(withGold());
        String one = "\"amount\": \"7\"";
        assertThat(json).contains(one);
        wrong(json.replace(one, "\"amount\": \"7.5\""), "smallest units");
        wrong(json.replace(one, "\"amount\": \"0\""), "above zero");
        wrong(json.replace(GOLD.toString(), "ATN"), "other asset than ATN");
        wrong(json.replace(GOLD.toString(), "0".repeat(64)), "ATN is written ATN");
        String twice = "{ \"asset\": \"" + GOLD + "\", \"amount\": \"1\" }, { \"asset\": \"0x" + GOLD + "\"";
        wrong(json.replace("{\n      \"asset\": \"" + GOLD + "\"", twice), "twice");
        wrong(json.replace(BOB.toString(), ALICE.toString()), "twice");
    }

    @Test
    void gen05Law02AFileNamesWhatDiffersFromTheDefaultsOfTheLaw() {
        String json = GenesisCodec.toJson(genesis(new TreeMap<>()));
        assertThat(json).doesNotContain("\"law\"");
        String law = json.replaceFirst("\\{", "{ \"law\": { \"solver-stake\": \"60 ATN\", \"solver-lock\": \"12d\" },");
        Genesis dear = GenesisCodec.fromJson(law);
        assertThat(dear.law().minimumStake(Role.SOLVER)).isEqualTo(Amount.ofTokens(60));
        assertThat(dear.law().lockMillis(Role.SOLVER)).isEqualTo(12L * 24 * 3600 * 1000);
        assertThat(dear.networkId()).isNotEqualTo(genesis(new TreeMap<>()).networkId());
        assertThat(GenesisCodec.fromJson(GenesisCodec.toJson(dear))).isEqualTo(dear);
        assertThat(GenesisCodec.fromJson(law.replace("60 ATN", "50").replace("12d", "72h")))
                .as("a default may be written")
                .isEqualTo(genesis(new TreeMap<>()));
        wrong(law.replace("60 ATN", "0"), "solver-stake lies between 1 ATN and 1000000 ATN");
        wrong(law.replace("60 ATN", "much"), "'much' is no value of this kind: write it as in 50 ATN");
        wrong(law.replace("solver-stake", "solver-steak"), "no parameter 'solver-steak'");
        wrong(law.replace("\"solver-stake\": \"60 ATN\"", "\"proposer-pay\": \"11%\""), "add up to 101%");
    }

    @Test
    void aFileThatIsNoJsonIsRefusedInOneLineWithoutTheParsersName() {
        assertThatThrownBy(() -> GenesisCodec.fromJson("{ not json"))
                .isInstanceOfSatisfying(
                        CodecException.class,
                        refused -> assertThat(refused.getMessage())
                                .startsWith("the genesis file cannot be read: ")
                                .doesNotContain("Exception", "http")
                                .hasLineCount(1));
    }

    private static void wrong(String json, String what) {
        assertThatThrownBy(() -> GenesisCodec.fromJson(json))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining(what);
    }

    /** Parsers of messages take the last of two names, read null as nothing, and stop at the object's end. */
    @Test
    void gen03AFileThatCouldMeanTwoThingsIsRefusedWithItsLine() {
        String json = GenesisCodec.toJson(withGold());
        String name = "\"name\": \"codec\"";
        Map.of(
                        json.replace(name, name + ",\n  \"name\": \"other\""),
                        "'name' occurs twice (line 4",
                        json.replace(name, "\"name\": null"),
                        "null is not allowed (line 3",
                        json + "{}",
                        "unexpected content after the JSON value (line ",
                        "[" + json + "]",
                        "expected an object (line 1",
                        json.replace(name, "'name': 'codec'"),
                        "the JSON is malformed (line 3",
                        "",
                        "the JSON ends too early (line 1")
                .forEach((text, said) -> assertThatThrownBy(() -> GenesisCodec.fromJson(text))
                        .isInstanceOf(CodecException.class)
                        .hasMessageContaining(said));
    }
}
