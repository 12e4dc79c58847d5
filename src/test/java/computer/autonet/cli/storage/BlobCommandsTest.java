package computer.autonet.cli.storage;

import static computer.autonet.gateway.Settlers.ADA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Cid;
import computer.autonet.base.Hash;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.gateway.LiveNode;
import computer.autonet.gateway.Settlers;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.terminal.FileIds;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.People;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.SpreadBlob;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Blobs from the command line, kept by a whole node. */
class BlobCommandsTest extends AtAShell {
    private Shell.Ran ok(LiveNode node, String... arguments) {
        Shell.Ran ran = shell.runAgainst(node.endpoint, arguments);
        assertThat(ran.exit()).as("%s%n%s", ran.out(), ran.err()).isZero();
        return ran;
    }

    private void fund(LiveNode node, long nonce, String name) {
        node.endpoint
                .submit(Settlers.sign(
                        ADA,
                        Settlers.account(ADA),
                        Settlers.transfer(Settlers.key(name), "30"),
                        nonce,
                        node.clock.millis() + 60_000))
                .toCompletableFuture()
                .join();
        String payee = Settlers.key(name).identity().address().toString();
        Patience.await(
                "the credit", 15, () -> ok(node, "account", "show", payee).out().contains("30 ATN"));
    }

    @Test
    void blob07Blob08Blob09Blob10AFileIsSpreadShownFetchedPinnedAndDeleted() throws IOException {
        try (var node = new LiveNode(temp.resolve("node"))) {
            byte[] content = new byte[3_000_000];
            new Random(3).nextBytes(content);
            Path file = Files.write(temp.resolve("model.bin"), content);
            String id = BlobId.of(content).toString();

            Shell.Ran poor = shell.runAgainst(node.endpoint, "blob", "put", file.toString(), "--as", "alice");
            assertThat(poor.err()).startsWith("NO_QUOTA").contains("has 0 ATN", "put ATN into its account");
            fund(node, 1, "alice");
            assertThat(shell.runAgainst(node.endpoint, "blob", "pin", id, "--as", "bob")
                            .err())
                    .startsWith("NO_SUCH_BLOB");

            // An earlier attempt was cut off after two of three megabytes.
            long now = node.clock.millis();
            var keep = StorageCodec.sign(
                    Ed25519Key.ofSeed(Hash.digest("alice").toArray()),
                    Settlers.GENESIS.networkId(),
                    StorageCodec.Wish.spread(BlobId.of(content), content.length, new Policy(4, 1), now + 3_600_000),
                    now);
            List<PutBlobRequest> some = new ArrayList<>();
            some.add(PutBlobRequest.newBuilder().setKeep(Ids.bytes(keep)).build());
            for (int at = 0; at < 2_000_000; at += 50_000) {
                some.add(PutBlobRequest.newBuilder()
                        .setChunk(ByteString.copyFrom(content, at, 50_000))
                        .build());
            }
            assertThatThrownBy(() -> node.endpoint
                            .putBlob(Source.from(some))
                            .toCompletableFuture()
                            .join())
                    .hasMessageContaining("cut short");
            assertThat(ok(node, "blob", "put", file.toString(), "--as", "alice", "--public", "--policy", "4+1")
                            .err())
                    .as("STOR-17")
                    .contains("resuming after 1.9 MiB");

            var put = ok(node, "blob", "put", file.toString(), "--as", "alice", "--public", "--policy", "4+1", "--json")
                    .json();
            assertThat(put.get("blob").asText()).isEqualTo(id);
            assertThat(put.get("cid").asText())
                    .isEqualTo(Cid.of(BlobId.of(content)))
                    .startsWith("bafkrei");
            assertThat(put.get("cidKind").asText()).isEqualTo("raw bytes");
            assertThat(ok(node, "blob", "stat", id).out()).containsPattern("(?m)^cid kind +raw bytes$");
            assertThat(put.get("shards").asText()).isEqualTo("5 of 5");
            assertThat(put.get("survives").asText()).as("there is one node").isEqualTo("the loss of 0 nodes");

            Path part = Files.write(temp.resolve("back.bin.part"), Arrays.copyOf(content, 1_234_567));
            Path back = temp.resolve("back.bin");
            assertThat(ok(node, "blob", "get", put.get("cid").asText(), "--out", back.toString())
                            .err())
                    .contains("resuming after 1.2 MiB");
            assertThat(back).hasBinaryContent(content);
            assertThat(part).doesNotExist();

            Path car = temp.resolve("model.car");
            var exported = ok(node, "blob", "export", id, "--car", car.toString(), "--json")
                    .json();
            assertThat(exported.get("root").asText())
                    .isEqualTo(CarFile.write(file, temp.resolve("same.car")))
                    .startsWith("bafybei");
            assertThat(exported.get("rootKind").asText()).isEqualTo("UnixFS root");
            assertThat(car).hasSameBinaryContentAs(temp.resolve("same.car"));
            assertThat(temp.resolve("model.car.blob")).doesNotExist();

            ok(node, "key", "create", "carol");
            List<String> readers = List.of("bob", "carol");
            readers.forEach(reader -> ok(node, "key", "register", "--as", reader, "--use", "encryption"));
            String secret = ok(
                            node,
                            "blob",
                            "put",
                            file.toString(),
                            "--as",
                            "alice",
                            "--encrypt-to",
                            "bob",
                            "--encrypt-to",
                            "carol",
                            "--json")
                    .json()
                    .get("blob")
                    .asText();
            assertThat(ok(node, "blob", "get", secret, "--out", back.toString()).out())
                    .contains("--open-as NAME");
            assertThat(back).content(StandardCharsets.ISO_8859_1).startsWith("autonet/sealed/1");
            assertThat(shell.runAgainst(
                                    node.endpoint,
                                    "blob",
                                    "get",
                                    secret,
                                    "--open-as",
                                    "alice",
                                    "--out",
                                    back.toString())
                            .err())
                    .startsWith("NOT_A_READER");
            for (String reader : readers) {
                ok(node, "blob", "get", secret, "--open-as", reader, "--out", back.toString());
                assertThat(back).hasBinaryContent(content);
            }
            assertThat(shell.runAgainst(node.endpoint, "blob", "delete", secret, "--as", "bob")
                            .err())
                    .startsWith("NO_SUCH_BLOB: ")
                    .contains("not kept for bob");
            ok(node, "blob", "delete", secret, "--as", "alice");

            Path text = Files.writeString(temp.resolve("text"), "to be compressed first ".repeat(100_000));
            var smaller = ok(node, "blob", "put", text + "", "--as", "alice", "--encrypt-to", "bob", "--json")
                    .json();
            assertThat(smaller.get("bytes").asLong()).isLessThan(Files.size(text) / 100);
            ok(node, "blob", "get", smaller.get("blob").asText(), "--open-as", "bob", "--out", back.toString());
            assertThat(back).hasSameBinaryContentAs(text);
            ok(node, "blob", "delete", smaller.get("blob").asText(), "--as", "alice");

            assertThat(ok(node, "blob", "list", "--as", "alice").out()).contains(id.substring(0, 8), "4+1");
            assertThat(shell.runAgainst(node.endpoint, "blob", "pin", id, "--as", "bob")
                            .err())
                    .startsWith("NO_QUOTA");
            fund(node, 2, "bob");
            assertThat(ok(node, "blob", "pin", id, "--as", "bob", "--keep", "2y", "--json")
                            .json()
                            .get("claims"))
                    .hasSize(2);
            assertThat(ok(node, "blob", "repair", id).out()).contains("5 of 5");
            ok(node, "blob", "delete", id, "--as", "bob");
            assertThat(ok(node, "blob", "stat", id, "--json").json().get("claims"))
                    .hasSize(1);
            ok(node, "blob", "delete", id, "--as", "alice");
            assertThat(shell.runAgainst(node.endpoint, "blob", "stat", id).err())
                    .startsWith("NO_SUCH_BLOB");
            Path nothing = temp.resolve("nothing");
            assertThat(shell.runAgainst(node.endpoint, "blob", "get", id, "--out", nothing.toString())
                            .err())
                    .contains("NO_SUCH_BLOB");
            assertThat(temp.resolve("nothing.part")).doesNotExist();

            var alone = ok(node, "overlay", "show", "--json").json();
            assertThat(alone.get("nodes")).isEmpty();
            assertThat(alone.get("table")).isEmpty();
            assertThat(alone.get("health").asText()).isEqualTo("it knows no other node");
            assertThat(ok(node, "overlay", "route", id).out()).contains("hops  0");
        }
    }

    @Test
    void blob20OnlyTheOwnerReadsAFileThatIsNotPublicAndARepeatedPutGivesTheSameBlob() throws IOException {
        try (var node = new LiveNode(temp.resolve("node"))) {
            fund(node, 1, "alice");
            fund(node, 2, "bob");
            Path file = Files.writeString(temp.resolve("salaries"), "Ann earns 50000");
            Path back = temp.resolve("back");
            String id = put(node, file, "--as", "alice");

            assertThat(put(node, file, "--as", "alice")).isEqualTo(id);
            assertThat(put(node, file, "--as", "bob")).isNotEqualTo(id);
            ok(node, "blob", "get", id, "--out", back.toString());
            assertThat(back).hasSameBinaryContentAs(file);

            try (var session = new Session(
                    new NodeGateway(node.endpoint, Materializer.createMaterializer(node.system)),
                    Shell.NOWHERE,
                    Duration.ofMinutes(1),
                    () -> {})) {
                byte[] stored = session.await(session.client().getBlob(Parse.blob(id), 1_000));
                assertThat(new String(stored, StandardCharsets.ISO_8859_1)).doesNotContain("earns");
                Path stranger = Files.write(temp.resolve("stolen"), stored);
                OwnerSeal header = OwnerSeal.of(stranger).orElseThrow();
                assertThatThrownBy(() ->
                                EncryptedFiles.open(header, Stream.of(People.key("payer")), stranger, new Zstandard()))
                        .hasMessageStartingWith("NOT_A_READER");
                assertThatThrownBy(() -> header.open(
                                new ByteArrayInputStream(stored), OutputStream.nullOutputStream(), People.key("payer")))
                        .isInstanceOf(SealedContent.DamagedException.class);
            }
            assertThat(shell.runAgainst(node.endpoint, "blob", "export", id, "--car", temp.resolve("car") + "")
                            .err())
                    .contains("NOT_A_READER", "--public");

            assertThat(put(node, file, "--as", "alice", "--public"))
                    .isEqualTo(FileIds.of(file).toString());
            assertThat(shell.runAgainst(node.endpoint, "blob", "put", file.toString(), "--as", "alice")
                            .err())
                    .startsWith("CONSENT_MISSING: you already store this file unencrypted");
        }
    }

    private String put(LiveNode node, Path file, String... flags) throws IOException {
        return ok(
                        node,
                        Stream.concat(Stream.of("blob", "put", file.toString(), "--json"), Stream.of(flags))
                                .toArray(String[]::new))
                .json()
                .get("blob")
                .asText();
    }

    /** As the format's own writer has it: a header, then the tensors. */
    private static byte[] safetensors(byte[] tail, int... sizes) {
        var header = new StringBuilder("{\"__metadata__\":{\"format\":\"pt\"}");
        int at = 0;
        for (int i = 0; i < sizes.length; i++) {
            header.append(",\"layers.%d.weight\":{\"dtype\":\"U8\",\"shape\":[%d],\"data_offsets\":[%d,%d]}"
                    .formatted(i, sizes[i], at, at + sizes[i]));
            at += sizes[i];
        }
        byte[] json = header.append('}').toString().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(8 + json.length + tail.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(json.length)
                .put(json)
                .put(tail)
                .array();
    }

    @Test
    void stor02Stor15OfAModelALayerOrWhatHasChangedIsFetched() throws IOException {
        try (var node = new LiveNode(temp.resolve("node"))) {
            fund(node, 1, "alice");
            var weights = new byte[3_000_000];
            new Random(4).nextBytes(weights);
            Path base = Files.write(temp.resolve("base"), safetensors(weights, 1_000_000, 60_000, 1_940_000));
            Arrays.fill(weights, 1_000_000, 1_060_000, (byte) 7);
            Path next = Files.write(temp.resolve("next"), safetensors(weights, 1_000_000, 60_000, 1_940_000));
            String id = ok(node, "blob", "put", next + "", "--public", "--as", "alice", "--policy", "2+1", "--json")
                    .json()
                    .get("blob")
                    .asText();

            Path out = temp.resolve("out");
            var layer = ok(node, "blob", "get", id, "--layer", "layers.1", "--out", out + "", "--json")
                    .json();
            assertThat(layer.get("fetchedBytes").asInt()).isLessThan(61_000);
            byte[] alone = Files.readAllBytes(out);
            assertThat(Arrays.copyOfRange(alone, alone.length - 60_000, alone.length))
                    .isEqualTo(Arrays.copyOfRange(weights, 1_000_000, 1_060_000));
            assertThat(new String(alone, 8, alone.length - 60_008, StandardCharsets.UTF_8))
                    .contains("\"layers.1.weight\"", "[0,60000]", "\"__metadata__\":{\"format\":\"pt\"}")
                    .doesNotContain("layers.2");
            assertThat(shell.runAgainst(node.endpoint, "blob", "get", id, "--layer", "layers", "--out", out + "")
                            .exit())
                    .as("all of them")
                    .isZero();
            assertThat(shell.runAgainst(node.endpoint, "blob", "get", id, "--layer", "layer", "--out", out + "")
                            .err())
                    .startsWith("LAYER_UNKNOWN");

            var changed = ok(node, "blob", "get", id, "--base", base + "", "--out", out + "", "--json")
                    .json();
            assertThat(out).hasSameBinaryContentAs(next);
            assertThat(changed.get("fetchedBytes").asInt())
                    .as("one part, and what follows the last whole stripe")
                    .isLessThan(1_000_000);

            try (Stream<Path> shards = Files.list(temp.resolve("node/shards"))) {
                for (Path shard : shards.filter(Files::isRegularFile).limit(2).toList()) {
                    Files.delete(shard);
                }
            }
            assertThat(shell.runAgainst(node.endpoint, "blob", "get", id, "--out", out + "")
                            .err())
                    .contains("TOO_FEW_SHARDS: fragments", "retry when more of its storage providers are back");
        }
    }

    @Test
    void aPayerRecomputesTheFragmentsThatANodeHasStored() throws IOException {
        try (var node = new LiveNode(temp.resolve("node"))) {
            fund(node, 1, "alice");
            Duration patience = Duration.ofMinutes(1);
            var session = new Session(
                    new NodeGateway(node.endpoint, Materializer.createMaterializer(node.system)),
                    Shell.NOWHERE,
                    patience,
                    () -> {});
            var output = new OutputOptions();
            output.command = new CommandLine(CommandLine.Model.CommandSpec.create()).getCommandSpec();
            Consumer<SpreadBlob.Builder> check = form -> FragmentCheck.require(
                    BlobOwner.of(session, People.key("payer")),
                    new FileTransfer(session, output, patience),
                    form.build(),
                    new Zstandard());
            var noise = new byte[600_000];
            new Random(1).nextBytes(noise);
            for (byte[] content : List.of(noise, new byte[600_000])) {
                ok(
                        node,
                        "blob",
                        "put",
                        Files.write(temp.resolve("file"), content).toString(),
                        "--as",
                        "alice",
                        "--public",
                        "--policy=2+1");
                SpreadBlob real = SignedForms.read(session, BlobId.of(content)).get(0);
                check.accept(real.toBuilder());
                assertThat(List.of(
                                real.toBuilder().setRoot(real.getId()),
                                real.toBuilder().setStored(2 * real.getStored()),
                                real.toBuilder().setParity(2),
                                real.toBuilder().setSize(1),
                                real.toBuilder().setSize(-1)))
                        .allSatisfy(form ->
                                assertThatThrownBy(() -> check.accept(form)).hasMessageContaining("GATEWAY_LIED"));
            }
        }
    }

    @Test
    void agree02AProviderSeesWhatItIsPaidForKeeping() throws IOException {
        try (var node = new LiveNode(temp.resolve("node"))) {
            fund(node, 1, "alice");
            Path file = Files.write(temp.resolve("model.bin"), new byte[100_000]);
            String id = ok(node, "blob", "put", file.toString(), "--as", "alice", "--public", "--json")
                    .json()
                    .get("blob")
                    .asText();
            assertThat(ok(node, "provider", "list", "--json").json().get("providers"))
                    .singleElement()
                    .satisfies(offer -> assertThat(offer.get("price").asText()).startsWith("2"));
            assertThat(shell.runAgainst(
                                    node.endpoint, "blob", "pay", id, "--as", "alice", "--periods=90", "--budget=0.001")
                            .err())
                    .contains("BUDGET_TOO_SMALL");
            assertThat(node.storage.shards().agreements()).isEmpty();
            var paid = ok(node, "blob", "pay", id, "--as", "alice", "--periods", "90", "--budget=0.002", "--json")
                    .json();
            assertThat(paid.get("locked").asDouble())
                    .as("two copies of 4 KiB, to which zeros are packed, for 90 days at 2 ATN for a GiB and a day")
                    .isBetween(0.0013, 0.0014);
            String agreement = paid.get("blobs").get(0).get("agreement").asText();
            assertThat(ok(node, "provider", "show", "--json").json().get("places"))
                    .isEmpty();

            long now = node.clock.millis();
            node.endpoint
                    .submit(Settlers.sign(
                            ADA,
                            Settlers.account(ADA),
                            AgreementCommand.Take.bond(
                                    Parse.process(agreement), 1, Amount.ofTokens(1), now + 100L * 24 * 3_600_000),
                            2,
                            now + 60_000))
                    .toCompletableFuture()
                    .join();
            String ada = ADA.identity().address().toString();
            Patience.await(
                    "the agreement has the bond",
                    15,
                    () -> ok(node, "provider", "show", ada).out().contains("1 of 90"));
            var shown = ok(node, "provider", "show", ada, "--json").json();
            assertThat(shown.get("keptBytes").asLong()).isEqualTo(4_096);
            assertThat(shown.get("auditsPassed").asInt()).isZero();
            assertThat(shown.get("places")).singleElement().satisfies(place -> {
                assertThat(place.get("place").asInt()).isEqualTo(1);
                assertThat(place.get("period").asText()).isEqualTo("1 of 90");
                assertThat(place.get("bond").asText()).startsWith("1");
            });

            String project = ok(
                            node,
                            "project",
                            "create",
                            "--as",
                            "alice",
                            "--name",
                            "digits",
                            "--rounds",
                            "1",
                            "--fund",
                            "5",
                            "--reward",
                            "1",
                            "--private-data",
                            "--json")
                    .json()
                    .get("project")
                    .asText();
            String[] byProject = {
                "blob", "pay", id, "--as", "alice", "--project", project, "--price", "1", "--periods", "2", "--json"
            };
            assertThat(ok(node, byProject).json().get("locked").asDouble())
                    .as("PROJ-28: two shards for two days, from the escrow")
                    .isEqualTo(4);
            Shell.Ran twice = shell.runAgainst(node.endpoint, byProject);
            assertThat(twice.err()).startsWith("INSUFFICIENT_FUNDS: the escrow");

            Path other = Files.write(temp.resolve("other.bin"), new byte[200_000]);
            String second = ok(node, "blob", "put", other.toString(), "--as", "alice", "--json")
                    .json()
                    .get("blob")
                    .asText();
            var both = ok(
                            node,
                            "blob",
                            "pay",
                            id,
                            second,
                            id,
                            "--as",
                            "alice",
                            "--price",
                            "0.1",
                            "--periods",
                            "3",
                            "--json")
                    .json();
            assertThat(both.get("locked").asDouble())
                    .as("two shards of two blobs for three days")
                    .isEqualTo(1.2);
            assertThat(both.get("blobs")).hasSize(2);
            assertThat(both.get("blobs").get(0).get("agreement"))
                    .isEqualTo(both.get("blobs").get(1).get("agreement"));
        }
    }

    @Test
    void cli02WhatCannotBeMeantIsRefusedBeforeANodeIsAsked() throws IOException {
        Path file = Files.write(temp.resolve("file"), new byte[1]);
        assertThat(shell.run("blob", "put", file.toString(), "--as", "alice", "--policy", "0+1")
                        .err())
                .startsWith("POLICY_INVALID");
        assertThat(shell.run("blob", "put", file.toString(), "--as", "alice", "--keep", "soon")
                        .err())
                .startsWith("DURATION_INVALID");
        assertThat(shell.run("blob", "pay", "00".repeat(32), "--as", "alice", "--price", "1", "--period", "soon")
                        .err())
                .startsWith("DURATION_INVALID")
                .contains("--period is 'soon'");
        assertThat(shell.run("blob", "stat", "bafkreidon").err()).startsWith("ID_INVALID");
        assertThat(shell.run("blob", "put", "nowhere", "--as", "alice").err()).startsWith("FILE_UNREADABLE");
    }

    @Test
    void cli13OnlyAnExplicitPinShortensTheTimeThatABlobIsKept() throws IOException {
        try (var node = new LiveNode(temp.resolve("node"))) {
            fund(node, 1, "alice");
            String file = Files.writeString(temp.resolve("file"), "hello").toString();
            var first = ok(node, "blob", "put", file, "--as", "alice", "--keep", "1y", "--json")
                    .json();
            String id = first.get("blob").asText();
            String until = first.at("/claims/0/until").asText();
            assertThat(ok(node, "blob", "put", file, "--as", "alice", "--keep", "2w")
                            .err())
                    .contains("stays until " + until);
            ok(node, "blob", "pin", id, "--as", "alice");
            ok(node, "blob", "pay", id, "--as", "alice", "--price", "0.01");
            ok(node, "blob", "put", file, "--as", "alice");
            ok(node, "blob", "pin", id, "--as", "alice");
            assertThat(node.storage.shards().agreements())
                    .as("the claim still names its agreement")
                    .hasSize(1);
            assertThat(ok(node, "blob", "stat", id).out()).contains(until);
            ok(node, "blob", "put", file, "--as", "alice", "--policy", "2+1");
            assertThat(ok(node, "blob", "stat", id).out()).contains("1+1", "2+1");
            assertThat(ok(node, "blob", "pin", id, "--as", "alice", "--keep", "2w")
                            .err())
                    .contains("shortened");
            assertThat(ok(node, "blob", "stat", id).out()).doesNotContain(until);
            Files.write(temp.resolve("back.part"), new byte[100]);
            ok(node, "blob", "get", id, "--out", temp.resolve("back").toString());
            assertThat(temp.resolve("back")).hasContent("hello");
        }
    }
}
