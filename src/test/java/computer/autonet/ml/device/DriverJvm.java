package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Forked;
import computer.autonet.testkit.OpenClDriver;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Runs the body of a test in a JVM that has one OpenCL driver. */
final class DriverJvm {
    private static final long TIMEOUT_SECONDS = 1_200;

    /** May capture only serializable values. */
    interface Body<T> extends Serializable {
        void run(T device) throws Exception;
    }

    private DriverJvm() {}

    static void onDevice(OpenClDriver driver, Body<Device> body) throws Exception {
        run(driver, info -> {
            try (var device = Device.open(info)) {
                body.run(device);
            }
        });
    }

    /** Fails if the body throws, and returns what it and the driver printed. */
    static String run(OpenClDriver driver, Body<DeviceInfo> body) throws Exception {
        ProcessBuilder jvm = driver.java(DriverJvm.class);
        jvm.environment()
                .putAll(Map.of(
                        "OCLGRIND_DATA_RACES",
                        "1",
                        "OCLGRIND_CHECK_API",
                        "1",
                        "OCLGRIND_MAX_ERRORS",
                        "5",
                        "OCLGRIND_LOCAL_MEM_SIZE",
                        "65536"));
        Path input = Files.createTempFile("autonet-device", ".in");
        Path output = Files.createTempFile("autonet-device", ".out");
        try {
            try (var out = new ObjectOutputStream(Files.newOutputStream(input))) {
                out.writeObject(body);
            }
            try (var child = Forked.of(jvm.redirectInput(input.toFile()), output)) {
                assertThat(child.status(TIMEOUT_SECONDS))
                        .as("%s:%n%s", driver, child.text())
                        .isZero();
                child.text().lines().forEach(line -> System.out.println(driver + ": " + line));
                return child.text();
            }
        } finally {
            Files.delete(input);
            Files.delete(output);
        }
    }

    @SuppressWarnings("unchecked") // run wrote this type
    public static void main(String[] arguments) throws Exception {
        ((Body<DeviceInfo>) new ObjectInputStream(System.in).readObject())
                .run(Device.list(true).get(0));
    }
}
