package computer.autonet.cli.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.Main;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.Shell;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.GatewayServiceHandlerFactory;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.SubmitRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.Http;

/** An in-memory network behind a gRPC port, and the program's commands with a folder of profiles of the test's own. */
final class ServedNetwork implements AutoCloseable {
    final Shell shell;
    final String gateway;
    private final Path folder;
    private final AtomicReference<Runnable> beforeSubmit = new AtomicReference<>();

    /** @param guardians different ones give a different network */
    ServedNetwork(Path folder, String... guardians) throws IOException {
        this.folder = Files.createDirectories(folder);
        shell = new Shell(folder, List.of(guardians));
        // A profile's commands refuse a clock that is far from this machine's.
        shell.network.pass(System.currentTimeMillis()
                - shell.network
                        .getNetwork(GetNetworkRequest.getDefaultInstance())
                        .toCompletableFuture()
                        .join()
                        .getNowMillis());
        gateway = "127.0.0.1:"
                + Http.get(shell.system)
                        .newServerAt("127.0.0.1", 0)
                        .bind(GatewayServiceHandlerFactory.create(intercepted(), shell.system))
                        .toCompletableFuture()
                        .join()
                        .localAddress()
                        .getPort();
    }

    private GatewayService intercepted() {
        return (GatewayService) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GatewayService.class}, (proxy, method, arguments) -> {
                    Runnable action = method.getName().equals("submit") ? beforeSubmit.getAndSet(null) : null;
                    return action == null
                            ? method.invoke(shell.network, arguments)
                            : CompletableFuture.runAsync(action, task -> new Thread(task).start())
                                    .thenCompose(done -> shell.network.submit((SubmitRequest) arguments[0]));
                });
    }

    /** Holds the next signed command back until this action has run. */
    void beforeNextSubmit(Runnable action) {
        beforeSubmit.set(action);
    }

    /** The flags with which alice or bob sign here. */
    List<Object> as(String name) {
        return List.of(
                "--gateway",
                gateway,
                "--keystore",
                folder.resolve("keys.p12"),
                "--password-file",
                folder.resolve("password"),
                "--as",
                name);
    }

    /** Writes an invitation of alice, and returns what the command printed. */
    JsonNode invite(Path file, Object... flags) {
        return ok(folder.resolve("profiles"), "network", "invite", "--out", file, as("alice"), List.of(flags));
    }

    AccountState account(Identity owner) {
        return (AccountState)
                shell.network.state(ProcessId.owned(Kind.ACCOUNT, shell.genesis.networkId(), owner.address()));
    }

    Amount balanceOfAlice() {
        return account(shell.identity("alice")).balance();
    }

    /** Arguments as words; lists are flattened. */
    static String[] words(Object... arguments) {
        return Stream.of(arguments)
                .flatMap(each ->
                        each instanceof List<?> list ? Stream.of(words(list.toArray())) : Stream.of(each.toString()))
                .toArray(String[]::new);
    }

    static Shell.Ran run(Path profiles, Object... arguments) {
        PrintStream stdout = System.out;
        PrintStream stderr = System.err;
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        System.setProperty("autonet.profiles", profiles.toString());
        System.setOut(new PrintStream(out, true, UTF_8));
        System.setErr(new PrintStream(err, true, UTF_8));
        try {
            return new Shell.Ran(Main.run(words(arguments)), out.toString(UTF_8), err.toString(UTF_8));
        } finally {
            System.clearProperty("autonet.profiles");
            System.setOut(stdout);
            System.setErr(stderr);
        }
    }

    /** The JSON of a command that must succeed. */
    static JsonNode ok(Path profiles, Object... arguments) {
        Shell.Ran ran = run(profiles, List.of(arguments), "--json");
        assertThat(ran.exit()).as(ran.err()).isZero();
        return ran.json();
    }

    /** The error of a command that must be refused. */
    static String refused(Path profiles, Object... arguments) {
        Shell.Ran ran = run(profiles, arguments);
        assertThat(ran.exit()).as(ran.err()).isEqualTo(2);
        return ran.err();
    }

    @Override
    public void close() {
        shell.close();
    }
}
