package computer.autonet.service.train;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.JsonMappers;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Initializes the libraries of a command on another thread, in the order of their use, while the caller reads flags and data. */
public final class Preloader {
    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private record Sample(String name, List<Double> values) {}

    private Preloader() {}

    /** For a training. Only the first call in a JVM has an effect. */
    public static void start() {
        if (!STARTED.getAndSet(true)) {
            DaemonThreads.start("autonet-preload", () -> {
                loadJson();
                loadCodecs();
                loadCryptography();
            });
        }
    }

    /** What opening any model needs. Nothing here logs, so the caller may initialize the logging meanwhile. */
    public static void startForInference() {
        DaemonThreads.start("autonet-preload", () -> {
            loadJson();
            var unused = CpuFeatures.kernels();
        });
    }

    private static void loadJson() {
        var sample = new Sample("", List.of(0.5));
        var unused = JsonMappers.JSON.convertValue(JsonMappers.JSON.valueToTree(sample), Sample.class);
    }

    private static void loadCodecs() {
        List.of(Kind.ACCOUNT, Kind.PROJECT, Kind.COMMITTEE, Kind.SOLVER, Kind.COORDINATOR, Kind.TASK, Kind.AGGREGATOR)
                .forEach(KindCodec::of);
    }

    /** The curves compute their tables on first use. */
    private static void loadCryptography() {
        Hash any = Hash.digest("autonet/preload");
        Ed25519Key key = Ed25519Key.ofSeed(any.toArray());
        for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN, KeyUse.ENCRYPTION)) {
            var unused = AccountCommand.RegisterKey.derived(use, key, any, 0);
        }
        var unused = Sealing.seal(key.salt(ProcessId.committee(any), 0, "preload"), any.toArray());
    }
}
