package computer.autonet.gateway;

import static computer.autonet.gateway.Answers.await;
import static computer.autonet.gateway.Answers.refusal;
import static computer.autonet.gateway.Settlers.ADA;
import static computer.autonet.gateway.Settlers.BOB;
import static computer.autonet.gateway.Settlers.account;
import static computer.autonet.gateway.Settlers.sign;
import static computer.autonet.gateway.Settlers.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.StorageCodec;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.testkit.Patience;
import computer.autonet.v1.FindIdentityRequest;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetAccountResponse;
import computer.autonet.v1.GetAggregatorRequest;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.GetConstitutionRequest;
import computer.autonet.v1.GetCoordinatorRequest;
import computer.autonet.v1.GetModelRequest;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNonceRequest;
import computer.autonet.v1.GetProjectRequest;
import computer.autonet.v1.GetSolverRequest;
import computer.autonet.v1.GetTaskRequest;
import computer.autonet.v1.ListMembersRequest;
import computer.autonet.v1.ListModelsRequest;
import computer.autonet.v1.ListParticipantsRequest;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.NodeMember;
import computer.autonet.v1.OutlineBlobRequest;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.Receipt;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.WatchRequest;
import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the gateway does for a stranger, on a whole node. Each test acts as a person of its own. */
class GatewayTest {
    @TempDir
    static Path directory;

    private static LiveNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new LiveNode(directory);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static SubmitRequest request(Bytes message) {
        return SubmitRequest.newBuilder().setMessage(Ids.bytes(message)).build();
    }

    private static long soon() {
        return node.clock.millis() + 60_000;
    }

    private static long nonce(SigningKey key) {
        return await(node.client.getNonce(GetNonceRequest.newBuilder()
                        .setProcess(Ids.toProto(account(key)))
                        .setSender(Ids.bytes(key.identity().address()))
                        .build()))
                .getNextNonce();
    }

    private static Receipt submitAsAda(computer.autonet.protocol.process.Command command) {
        return await(node.client.submit(request(sign(ADA, account(ADA), command, nonce(ADA), soon()))))
                .getReceipt();
    }

    private static GetAccountResponse accountOf(SigningKey key) {
        return await(node.client.getAccount(GetAccountRequest.newBuilder()
                .setOwner(Ids.bytes(key.identity().address()))
                .build()));
    }

    private static List<Bytes> entries(ProcessId process) {
        return entries(process, 0);
    }

    private static List<Bytes> entries(ProcessId process, long mostBytes) {
        return await(node.client
                .readEntries(ReadEntriesRequest.newBuilder()
                        .setProcess(Ids.toProto(process))
                        .setMaxBytes(mostBytes)
                        .build())
                .map(response -> Ids.bytes(response.getEntry()))
                .runWith(Sink.seq(), node.system));
    }

    @Test
    void gate06CheckpointsOnlyReturnsOtherEntriesEmptyAndStillCountsThem() {
        for (int i = 0; i < 3; i++) {
            await(node.client.submit(request(sign(ADA, account(ADA), transfer(BOB, "1"), nonce(ADA), soon()))));
        }
        var request = ReadEntriesRequest.newBuilder()
                .setProcess(Ids.toProto(account(ADA)))
                .setMaxEntries(2)
                .setMaxBytes(1)
                .setCheckpointsOnly(true);

        assertThat(await(node.client.readEntries(request.build()).runWith(Sink.seq(), node.system)))
                .hasSize(2)
                .allMatch(response -> response.getEntry().isEmpty());
    }

    @Test
    void gate06ReadEntriesEndsWithTheEntryThatMakesItTheBytesAskedFor() {
        for (int i = 0; i < 3; i++) {
            await(node.client.submit(request(sign(ADA, account(ADA), transfer(BOB, "1"), nonce(ADA), soon()))));
        }
        List<Bytes> all = entries(account(ADA));
        int first = all.get(0).size();
        assertThat(entries(account(ADA), 1)).isEqualTo(all.subList(0, 1));
        assertThat(entries(account(ADA), first)).isEqualTo(all.subList(0, 1));
        assertThat(entries(account(ADA), first + 1)).isEqualTo(all.subList(0, 2));
        assertThat(entries(account(ADA), Long.MAX_VALUE)).isEqualTo(all);
    }

    @Test
    void anActIsAnsweredWithWhereItStandsAndAgainWithTheSame() {
        Bytes message = sign(ADA, account(ADA), transfer(BOB, "5"), nonce(ADA), soon());
        Receipt receipt = await(node.client.submit(request(message))).getReceipt();
        assertThat(await(node.client.submit(request(message))).getReceipt()).isEqualTo(receipt);

        var entry = EntryCodec.read(account(ADA), entries(account(ADA)).get((int) receipt.getSlot()));
        assertThat(Ids.fromProto(receipt.getProcess())).isEqualTo(account(ADA));
        assertThat(Ids.hash(receipt.getEntryHash())).isEqualTo(entry.hash());
        assertThat(receipt.getTimestampMillis()).isEqualTo(entry.draft().timestampMillis());
        assertThat(receipt.getCreatedList()).isEmpty();
        assertThat(nonce(ADA)).isGreaterThan(receipt.getSlot());

        var head = accountOf(ADA).getHead();
        assertThat(Ids.fromProto(head.getProcess())).isEqualTo(account(ADA));
        assertThat(head.getNextSlot()).isGreaterThan(receipt.getSlot());
    }

    private static ProcessId submitted(Optional<ProcessId> program, String data, Tag... tags) {
        DataItem item = letter(program, data, tags);
        return Ids.fromProto(
                await(node.client.submit(request(item.raw()))).getReceipt().getProcess());
    }

    private static DataItem letter(Optional<ProcessId> program, String data, Tag... own) {
        var tags = new ArrayList<>(List.of(own));
        tags.add(new Tag("Data-Protocol", "ao"));
        return DataItem.sign(
                ADA,
                program.map(ProcessId::hash),
                Optional.empty(),
                tags,
                Bytes.of(data.getBytes(StandardCharsets.UTF_8)));
    }

    /** The answers before it are not there yet, and none of them is taken for it. */
    @Test
    void prog03WhoeverAsksWhileAProgramIsBehindGetsTheAnswerToTheirMessage() {
        Hash lua = Evaluators.library("lua").orElseThrow().hash();
        ProcessId program =
                submitted(Optional.empty(), "", new Tag("Type", "Process"), new Tag("Module", ProgramState.text(lua)));
        var eval = new Tag("Action", "Eval");
        submitted(Optional.of(program), "for i = 1, 1000000 do end return 'long'", eval);
        DataItem message = letter(Optional.of(program), "return 'mine'", eval);
        await(node.client.submit(request(message.raw())));
        var answer = await(node.client.getAnswer(GetAnswerRequest.newBuilder()
                        .setProgram(Ids.toProto(program))
                        .setMessage(Ids.bytes(message.id()))
                        .build()))
                .getAnswer();
        assertThat(answer.getNumber()).isEqualTo(2);
        assertThat(answer.getAnswer().getReply().toStringUtf8()).contains("mine");
    }

    @Test
    void gate22OnlyTheHolderOfAKeyLearnsWhichNodeRunsWithItToo() {
        node.nodes.put(ADA.identity().address(), "10.0.0.7:7355");
        Hash network = Settlers.GENESIS.networkId();
        assertThat(await(node.client.findIdentity(question(MessageCodec.signFindIdentity(ADA, network, soon()))))
                        .getNode())
                .isEqualTo("10.0.0.7:7355");
        assertThat(await(node.client.findIdentity(question(MessageCodec.signFindIdentity(BOB, network, soon()))))
                        .getNode())
                .isEmpty();

        byte[] forged = MessageCodec.signFindIdentity(ADA, network, soon()).toArray();
        forged[10] ^= 1;
        assertThat(refusal(node.client.findIdentity(question(Bytes.of(forged)))).reason())
                .isEqualTo("BAD_SIGNATURE");
        Bytes late = MessageCodec.signFindIdentity(ADA, network, node.clock.millis());
        assertThat(refusal(node.client.findIdentity(question(late))).reason()).isEqualTo("EXPIRED");
        for (Bytes other : List.of(
                MessageCodec.signFindIdentity(ADA, Hash.digest("another"), soon()),
                sign(ADA, account(ADA), transfer(BOB, "1"), 1, soon()))) {
            assertThat(refusal(node.client.findIdentity(question(other))).reason())
                    .isEqualTo("INVALID_ARGUMENT");
        }
        assertThat(refusal(node.client.findIdentity(question(Bytes.EMPTY))).reason())
                .isEqualTo("MALFORMED");
    }

    private static FindIdentityRequest question(Bytes message) {
        return FindIdentityRequest.newBuilder().setMessage(Ids.bytes(message)).build();
    }

    @Test
    void gate04TheReceiptNamesTheProjectThatTheActCreated() {
        Receipt receipt = submitAsAda(
                new AccountCommand.Create(new ProjectCommand.Found(ADA.identity(), Settlers.terms("first"))));
        assertThat(receipt.getCreatedList()).hasSize(1);
        var project = receipt.getCreated(0);
        assertThat(project.getKind()).isEqualTo(Kind.PROJECT.number());

        // The founding travels from the account to the project; its first entry says that it arrived.
        await(node.client
                .watch(WatchRequest.newBuilder().setProcess(project).build())
                .runWith(Sink.head(), node.system));
        var founded = await(node.client.getProject(
                        GetProjectRequest.newBuilder().setProject(project).build()))
                .getProject()
                .getFounded();
        assertThat(founded.getTerms().getName()).isEqualTo("first");
        assertThat(await(node.client.listParticipants(ListParticipantsRequest.newBuilder()
                                .setProject(project)
                                .build()))
                        .getParticipantsList())
                .isEmpty();
        assertThat(await(node.client.listModels(ListModelsRequest.newBuilder()
                                .setProject(project)
                                .build()))
                        .getModelsList())
                .isEmpty();
        assertThat(refusal(node.client.getModel(
                                GetModelRequest.newBuilder().setProject(project).build()))
                        .reason())
                .isEqualTo("NO_SUCH_MODEL");
        assertThat(await(node.client.getAggregator(GetAggregatorRequest.newBuilder()
                                .setProject(project)
                                .build()))
                        .getHead()
                        .getNextSlot())
                .isZero();
    }

    /** GATE-04: also in another's name. */
    @Test
    void gate04TheReceiptNamesTheProjectThatAHolderCreatedForTheOwner() {
        SigningKey holder = Settlers.key("holder");
        var mandate = new Mandate(
                holder.identity(), List.of(Right.CREATE), Optional.empty(), Amount.ZERO, 0, soon(), 0, Asset.ATN);
        submitAsAda(new AccountCommand.GrantMandate(mandate, 0));
        long number = accountOf(ADA).getAccount().getNextMandate() - 1;
        var create = new AccountCommand.CreateUnder(
                number, new ProjectCommand.Found(ADA.identity(), Settlers.terms("theirs")), Amount.ZERO, Asset.ATN);
        Receipt receipt = await(node.client.submit(request(sign(holder, account(ADA), create, 1, soon()))))
                .getReceipt();
        assertThat(receipt.getCreatedList()).hasSize(1);
        assertThat(receipt.getCreated(0).getKind()).isEqualTo(Kind.PROJECT.number());
    }

    @Test
    void gate06AWatcherGetsWhatWasRecordedAndThenWhatIs() {
        Receipt before = submitAsAda(transfer(BOB, "1"));
        var seen = node.client
                .watch(WatchRequest.newBuilder()
                        .setProcess(before.getProcess())
                        .setFromSlot(before.getSlot())
                        .build())
                .map(response -> EntryCodec.read(account(ADA), Ids.bytes(response.getEntry()))
                        .draft()
                        .slot())
                .takeWhile(slot -> slot < before.getSlot() + 3, true)
                .runWith(Sink.seq(), node.system);
        for (int i = 0; i < 3; i++) {
            submitAsAda(transfer(BOB, "1"));
        }
        assertThat(await(seen))
                .startsWith(before.getSlot(), before.getSlot() + 1, before.getSlot() + 2, before.getSlot() + 3);
        assertThat(await(node.client
                        .listProcesses(ListProcessesRequest.getDefaultInstance())
                        .map(response -> Ids.fromProto(response.getProcess()))
                        .runWith(Sink.seq(), node.system)))
                .contains(account(ADA));
    }

    private static long revision(ProcessId process) {
        return await(node.client
                        .listProcesses(ListProcessesRequest.newBuilder()
                                .setWithRevisions(true)
                                .build())
                        .filter(response -> Ids.fromProto(response.getProcess()).equals(process))
                        .runWith(Sink.head(), node.system))
                .getRevision();
    }

    @Test
    void gate30TheRevisionOfALogChangesWhenItGrows() {
        submitAsAda(transfer(BOB, "1"));
        long before = revision(account(ADA));
        submitAsAda(transfer(BOB, "1"));
        assertThat(before).isPositive().isNotEqualTo(revision(account(ADA)));
    }

    @Test
    void gate06WatchersWhoHoldAllPlacesKeepNobodyFromBlobsAndLogs() {
        var watch = WatchRequest.newBuilder()
                .setProcess(submitAsAda(transfer(BOB, "1")).getProcess())
                .build();
        var blob = await(node.client.putBlob(chunks(new byte[] {1}, 1))).getId();
        var holders = new ArrayList<UniqueKillSwitch>();
        var ends = new ArrayList<CompletionStage<Done>>();
        for (int i = 0; i < OpenStreams.MAX; i++) {
            var first = new CompletableFuture<Void>();
            var running = node.endpoint
                    .watch(watch)
                    .viaMat(KillSwitches.single(), Keep.right())
                    .toMat(Sink.foreach(entry -> first.complete(null)), Keep.both())
                    .run(node.system);
            holders.add(running.first());
            ends.add(running.second());
            await(first);
        }
        assertThat(refusal(node.client.watch(watch).runWith(Sink.head(), node.system))
                        .reason())
                .isEqualTo("FULL");
        assertThat(await(node.client
                        .getBlob(GetBlobRequest.newBuilder().setId(blob).build())
                        .runWith(Sink.seq(), node.system)))
                .hasSize(1);
        assertThat(await(node.client
                        .listProcesses(ListProcessesRequest.getDefaultInstance())
                        .runWith(Sink.seq(), node.system)))
                .isNotEmpty();

        holders.forEach(UniqueKillSwitch::shutdown);
        ends.forEach(Answers::await);
        await(node.client.watch(watch).runWith(Sink.head(), node.system));
    }

    @Test
    void theNetworkIsToldWithItsGenesisAndTheNodesClock() {
        var network = await(node.client.getNetwork(GetNetworkRequest.getDefaultInstance()));
        assertThat(Ids.hash(network.getNetworkId())).isEqualTo(Settlers.GENESIS.networkId());
        assertThat(GenesisCodec.fromJson(network.getGenesis().toStringUtf8())).isEqualTo(Settlers.GENESIS);
        assertThat(network.getPrinciplesList()).isEqualTo(Settlers.GENESIS.principles());
        assertThat(network.getNowMillis()).isBetween(node.clock.millis() - 60_000, node.clock.millis());
        assertThat(network.getIssued()).isEqualTo("2000" + "0".repeat(18));
        assertThat(await(node.client.getConstitution(GetConstitutionRequest.getDefaultInstance()))
                        .getConstitution()
                        .getPrinciplesList())
                .isEqualTo(Settlers.GENESIS.principles());
    }

    @Test
    void gate27EverybodySeesWhatNodesHostButNotWhereTheyAre() {
        submitAsAda(transfer(BOB, "1"));
        long deadline = Patience.until(30);
        NodeMember member;
        do {
            assertThat(System.nanoTime()).isLessThan(deadline);
            var members = await(node.client.listMembers(ListMembersRequest.getDefaultInstance()))
                    .getMembersList();
            assertThat(members).hasSize(1);
            member = members.get(0);
        } while (!member.hasHosting());
        assertThat(member.getName()).isEqualTo("lone");
        assertThat(member.getStatus()).isEqualTo("up");
        assertThat(member.getReachable()).isTrue();
        assertThat(member.getHosting().getShards()).isPositive();
        assertThat(member.getHosting().getProcesses()).isPositive();
        assertThat(member.getDisk()).isEqualTo(LiveNode.DISK);
        assertThat(member.toString())
                .doesNotContain(Cluster.get(node.system)
                        .selfMember()
                        .address()
                        .getHost()
                        .orElseThrow());
    }

    @Test
    void processesThatNobodyUsedHaveTheStateThatTheyBeginWith() {
        ByteString nobody = Ids.bytes(Hash.digest("nobody"));
        assertThat(await(node.client.getSolver(
                                GetSolverRequest.newBuilder().setOwner(nobody).build()))
                        .getHead()
                        .getNextSlot())
                .isZero();
        assertThat(await(node.client.getCoordinator(GetCoordinatorRequest.newBuilder()
                                .setOwner(nobody)
                                .build()))
                        .getHead()
                        .getNextSlot())
                .isZero();
        assertThat(await(node.client.getAccount(
                                GetAccountRequest.newBuilder().setOwner(nobody).build()))
                        .getAccount()
                        .getBalance())
                .isEqualTo("0");
    }

    @Test
    void gate07IdsThatAreNoneAreRefusedAndThoseOfNobodyNotFound() {
        var short31 = ByteString.copyFrom(new byte[31]);
        assertThat(refusal(node.client.getAccount(
                                GetAccountRequest.newBuilder().setOwner(short31).build()))
                        .status())
                .isEqualTo(Status.Code.INVALID_ARGUMENT);
        var task = Ids.toProto(new ProcessId(Kind.TASK, Hash.digest("no task")));
        var wrong = refusal(node.client.getProject(
                GetProjectRequest.newBuilder().setProject(task).build()));
        assertThat(wrong.status()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(wrong.reason()).isEqualTo("WRONG_TARGET");
        var missing = refusal(
                node.client.getTask(GetTaskRequest.newBuilder().setTask(task).build()));
        assertThat(missing.status()).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(missing.reason()).isEqualTo("NO_SUCH_PROCESS");
        assertThat(refusal(node.client
                                .watch(WatchRequest.newBuilder()
                                        .setProcess(task)
                                        .setFromSlot(-1)
                                        .build())
                                .runWith(Sink.ignore(), node.system))
                        .reason())
                .isEqualTo("INVALID_ARGUMENT");
    }

    private static Source<PutBlobRequest, org.apache.pekko.NotUsed> chunks(byte[] content, int size) {
        List<PutBlobRequest> chunks = new ArrayList<>();
        chunks.add(PutBlobRequest.newBuilder()
                .setKeep(Ids.bytes(StorageCodec.sign(
                        ADA, Settlers.GENESIS.networkId(), StorageCodec.Wish.of(content), node.clock.millis())))
                .build());
        for (int at = 0; at < content.length; at += size) {
            chunks.add(PutBlobRequest.newBuilder()
                    .setChunk(ByteString.copyFrom(content, at, Math.min(size, content.length - at)))
                    .build());
        }
        return Source.from(chunks);
    }

    private static java.util.concurrent.CompletionStage<ByteString> blob(BlobId id) {
        return node.client
                .getBlob(GetBlobRequest.newBuilder().setId(Ids.bytes(id.hash())).build())
                .map(GetBlobResponse::getChunk)
                .runWith(Sink.fold(ByteString.EMPTY, ByteString::concat), node.system);
    }

    @Test
    void msg28Gate09ABlobComesBackByItsHash() {
        byte[] content = new byte[700_001];
        new Random(1).nextBytes(content);
        var put = await(node.client.putBlob(chunks(content, BlobTransfer.MAX_CHUNK)));
        assertThat(put.getSize()).isEqualTo(content.length);
        assertThat(Ids.hash(put.getId())).isEqualTo(Hash.digest(content));
        assertThat(await(blob(BlobId.of(content))).toByteArray()).isEqualTo(content);
        var outline = await(node.client.outlineBlob(
                OutlineBlobRequest.newBuilder().setId(put.getId()).build()));
        assertThat(outline.getSize()).isEqualTo(content.length);
        assertThat(outline.getPartsList())
                .as("STOR-15, of a blob that is kept whole")
                .containsExactly(
                        Ids.bytes(ShardTree.segment(Arrays.copyOf(content, Layout.SEGMENT))),
                        Ids.bytes(ShardTree.segment(Arrays.copyOfRange(content, Layout.SEGMENT, 2 * Layout.SEGMENT))));
        var part = GetBlobRequest.newBuilder().setId(put.getId()).setFirstByte(1);
        assertThat(await(node.client.getBlob(part.build()).runWith(Sink.seq(), node.system)))
                .extracting(GetBlobResponse::getSize)
                .startsWith(700_000L, 0L);
        assertThat(await(node.client.getBlob(part.setMaxBytes(5).build()).runWith(Sink.head(), node.system))
                        .getSize())
                .isEqualTo(5);
    }

    @Test
    void gate09AnUnknownBlobIsNotFoundAndOneTooLargeLeavesNothing() {
        var missing = refusal(blob(BlobId.of(new byte[] {9})));
        assertThat(missing.status()).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(missing.reason()).isEqualTo("NO_SUCH_BLOB");

        byte[] content = new byte[LiveNode.MAX_BLOB + 1];
        var large = refusal(node.client.putBlob(chunks(content, BlobTransfer.MAX_CHUNK)));
        assertThat(large.status()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(large.reason()).isEqualTo("TOO_LARGE");
        assertThat(refusal(blob(BlobId.of(content))).reason()).isEqualTo("NO_SUCH_BLOB");
    }

    @Test
    void blob07ABlobForWhichNobodyHasSignedIsRefusedAndNotStored() {
        ByteString content = ByteString.copyFromUtf8("nobody has signed for this");
        var unsigned = PutBlobRequest.newBuilder().setChunk(content).build();
        var no = refusal(node.client.putBlob(Source.single(unsigned)));
        assertThat(no.reason()).isEqualTo("BAD_SIGNATURE");
        assertThat(no.detail()).contains("the upload has no signed storage request");
        assertThat(refusal(blob(BlobId.of(content.toByteArray()))).reason()).isEqualTo("NO_SUCH_BLOB");
    }

    @Test
    void gate08AChunkBeyondTheLimitIsRefusedBeforeItIsGathered() {
        byte[] content = new byte[BlobTransfer.MAX_CHUNK + 1];
        assertThat(refusal(node.client.putBlob(chunks(content, content.length))).reason())
                .isEqualTo("TOO_LARGE");
        byte[] huge = new byte[LiveNode.MAX_BLOB];
        var no = refusal(node.client.putBlob(chunks(huge, huge.length)));
        assertThat(no.status()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(no.detail()).contains("a message of the request has 1048580 bytes");
    }
}
