package computer.autonet.app;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.UnfitKindException;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.service.train.Preloader;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetNonceResponse;
import computer.autonet.v1.Receipt;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.SubmitResponse;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.okhttp.OkHttpServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine;

/**
 * Loads the classes that most commands use and exits, so that the launcher can archive them (CDS) and detect an
 * incomplete process kind. It needs no node and leaves no files. With {@code --train} it also trains two tiny models,
 * serves a language model and predicts with a text encoder.
 */
final class CdsWarmup {
    /** The exit status of a program that cannot start. */
    private static final int UNFIT = 2;

    /** Enough for the checks of a split to run. */
    private static final int TABLE_ROWS = 300;

    private static final String SERVICE = "autonet.v1.GatewayService";
    private static final String PROFILES = "autonet.profiles";

    private CdsWarmup() {}

    public static void main(String[] arguments) throws IOException {
        LauncherContract.setUpOutput();
        Main.start("--version");
        try {
            KindCodec.requireComplete();
        } catch (ExceptionInInitializerError e) {
            System.err.println(UnfitKindException.behind(e).orElseThrow(() -> e).getMessage());
            System.exit(UNFIT);
        }
        CommandLine all = Main.line();
        all.getUsageMessage();
        all.getSubcommands().values().forEach(CommandLine::getUsageMessage);
        try (PrivateFolder folder = PrivateFolder.temporary()) {
            runCommands(folder.path());
            if (List.of(arguments).contains("--train")) {
                trainBoth(folder.path());
                // The tokenizer would unpack its library into the user's cache.
                System.setProperty(
                        "DJL_CACHE_DIR", folder.path().resolve("engine").toString());
                WarmupServer.chat(folder.path());
                WarmupEncoder.predict(folder.path());
            }
        }
        System.exit(0);
    }

    /**
     * Runs commands that ask, sign and verify, with a keystore and a profile in the folder.
     *
     * @return their exit statuses
     */
    static List<Integer> runCommands(Path folder) throws IOException {
        String keystore = "--keystore=" + folder.resolve("keys.p12");
        String password = "--password-file=" + Files.writeString(folder.resolve("password"), "of the rehearsal");
        var network = new WarmupNetwork();
        Server server = gateway(network);
        String gateway = "--gateway=127.0.0.1:" + server.getPort();
        String profile = "--profile=none";
        String verified = "--profile=rehearsal";
        String usersProfiles =
                System.setProperty(PROFILES, folder.resolve("profiles").toString());
        try {
            network.saveProfile(ProfileStore.ofUser(), "rehearsal", new HostPort("127.0.0.1", server.getPort()));
            return List.of(
                    Main.run("--help"),
                    Main.run("key", "create", "a", keystore, password, profile),
                    Main.run("project", "list", "--json", gateway, profile),
                    Main.run("account", "transfer", "--as=a", "--to=a", "1", keystore, password, gateway, verified),
                    Main.run(
                            "account", "show", network.owner.address().toHex(), keystore, password, gateway, verified));
        } finally {
            server.shutdownNow();
            if (usersProfiles == null) {
                System.clearProperty(PROFILES);
            } else {
                System.setProperty(PROFILES, usersProfiles);
            }
        }
    }

    private static void trainBoth(Path folder) throws IOException {
        Preloader.start();
        train(folder, "auto");
        train(folder, "mlp");
    }

    /** Trains on a made-up table, and returns the exit status. */
    static int train(Path folder, String model) throws IOException {
        Path table = Files.writeString(
                folder.resolve("table.csv"),
                IntStream.range(0, TABLE_ROWS)
                        .mapToObj(row -> String.join(
                                ",",
                                row == 0 ? "NA" : row * 7 % 41 + ".5",
                                "g" + row % 4,
                                String.valueOf(2020 + row % 5),
                                "c" + row % 3))
                        .collect(Collectors.joining("\n", "size,group,year,class\n", "\n")));
        return Main.run(
                "train",
                table.toString(),
                "--label=class",
                "--model=" + model,
                "--out=" + folder.resolve(model),
                "--data-dir=" + folder.resolve(model + "-run"));
    }

    /** A server on the loopback interface that lists no projects, and has a receipt for any message. */
    private static Server gateway(WarmupNetwork network) throws IOException {
        Hash hash = network.genesis.networkId();
        ByteString bytes = Ids.bytes(hash);
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(SERVICE);
        answer(service, "ListProjects", Empty.getDefaultInstance());
        answer(service, "GetNetwork", network.description());
        answer(service, "GetBlob", network.batchBlob());
        answer(service, "GetAccount", Empty.getDefaultInstance());
        answer(service, "GetProcess", Empty.getDefaultInstance());
        answer(
                service,
                "GetCertifiedState",
                GetCertifiedStateRequest.getDefaultInstance(),
                request -> List.of(network.prove(request.getProof())));
        answer(
                service,
                "GetNonce",
                GetNonceResponse.newBuilder().setNextNonce(1).build());
        answer(service, "Submit", SubmitRequest.getDefaultInstance(), request -> {
            var message = (MessageCodec.Accepted) MessageCodec.parse(Ids.bytes(request.getMessage()));
            var receipt = Receipt.newBuilder()
                    .setProcess(Ids.toProto(message.target(hash)))
                    .setEntryHash(bytes);
            return List.of(SubmitResponse.newBuilder().setReceipt(receipt).build());
        });
        return OkHttpServerBuilder.forPort(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), InsecureServerCredentials.create())
                .addService(service.build())
                .build()
                .start();
    }

    /** Gives the same answers to any request. */
    private static void answer(ServerServiceDefinition.Builder service, String name, Message... answers) {
        answer(service, name, Empty.getDefaultInstance(), request -> List.of(answers));
    }

    private static <R extends Message> void answer(
            ServerServiceDefinition.Builder service, String name, R prototype, Function<R, List<Message>> answers) {
        MethodDescriptor.Marshaller<Message> any = ProtoUtils.marshaller(Empty.getDefaultInstance());
        MethodDescriptor<R, Message> method = MethodDescriptor.newBuilder(ProtoUtils.marshaller(prototype), any)
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName(SERVICE + "/" + name)
                .build();
        service.addMethod(method, (call, headers) -> {
            call.request(1);
            return new ServerCall.Listener<R>() {
                @Override
                public void onMessage(R request) {
                    call.sendHeaders(new Metadata());
                    answers.apply(request).forEach(call::sendMessage);
                }

                @Override
                public void onHalfClose() {
                    call.close(Status.OK, new Metadata());
                }
            };
        });
    }
}
