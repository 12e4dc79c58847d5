package computer.autonet.ml.training;

import computer.autonet.ml.device.Device;
import computer.autonet.ml.device.DeviceException;
import computer.autonet.ml.device.DeviceInfo;
import computer.autonet.ml.device.OperatorComparison;
import computer.autonet.ml.device.ProductSpeed;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.Notice;
import computer.autonet.support.OperatingSystem;
import computer.autonet.support.UserError;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Finds devices, and admits one only if every operator gives the bits of the Java kernels (DEVICE-01). */
public final class DeviceAdmission {
    private record Shared(GuardedDevice device, AtomicReference<Consumer<Notice>> notices) {}

    /** So that a library's calls do not each compile the kernels, and a disabled device stays so (DEVICE-03). */
    private static final Map<EngineChoice, Shared> FOR_INFERENCE = new HashMap<>();

    private DeviceAdmission() {}

    /** Loads the drivers, and returns all devices or the one with that number. Throws if there is none. */
    public static List<DeviceInfo> devices(Optional<Integer> number) {
        List<DeviceInfo> nvidia = nvidiaCards();
        boolean enough = number.map(index -> index < nvidia.size()).orElse(!SignalChaining.isLoaded());
        return select(enough && !nvidia.isEmpty() ? nvidia : all(), number);
    }

    /** NVIDIA's driver leaves the JVM's signal handlers alone. */
    private static List<DeviceInfo> nvidiaCards() {
        OperatingSystem.CURRENT.requireLinux("the GPU engine");
        try {
            return Device.list(false);
        } catch (DeviceException e) {
            if (e.kind() == DeviceException.Kind.NO_DRIVER) {
                return List.of();
            }
            throw refusal(e);
        }
    }

    private static List<DeviceInfo> all() {
        SignalChaining.require();
        try {
            return Device.list(true);
        } catch (DeviceException e) {
            throw refusal(e);
        }
    }

    private static List<DeviceInfo> candidates(EngineChoice choice) {
        if (choice.device().isPresent()) {
            return devices(choice.device());
        }
        List<DeviceInfo> nvidia = nvidiaCards();
        if (choice.engine() == ComputeEngine.GPU && !nvidia.isEmpty()) {
            return nvidia;
        }
        List<DeviceInfo> all = all();
        if (all.size() == nvidia.size()) {
            throw new UserError("FLAG_INVALID", "there is no OpenCL device, but an NVIDIA card", "give --engine gpu");
        }
        return all.subList(nvidia.size(), all.size());
    }

    static List<DeviceInfo> select(List<DeviceInfo> all, Optional<Integer> number) {
        List<DeviceInfo> selected = all.stream()
                .filter(device -> number.isEmpty() || number.get() == device.index())
                .toList();
        if (selected.isEmpty()) {
            throw new UserError(
                    "FLAG_INVALID",
                    "there is no device " + number.orElseThrow(),
                    all.stream()
                            .map(device -> device.index() + " for " + device.name())
                            .collect(Collectors.joining(", or ", "give --device ", "")));
        }
        return selected;
    }

    /** The GPUs, or all devices if none is one. A driver for CPUs can abort the process, and so hide the GPUs' results. */
    public static List<DeviceInfo> gpusOrAll(List<DeviceInfo> devices) {
        List<DeviceInfo> gpus =
                devices.stream().filter(device -> device.type().equals("GPU")).toList();
        return gpus.isEmpty() ? devices : gpus;
    }

    /** The first GPU, or else the first device. */
    public static DeviceInfo preferred(List<DeviceInfo> devices) {
        return gpusOrAll(devices).get(0);
    }

    /**
     * The fastest exact device. If there is none, throws the refusal of the {@link #preferred} one.
     *
     * @param speed throws for a device that is inexact or fails; a lone device is not timed
     */
    static DeviceInfo fastest(List<DeviceInfo> devices, ToDoubleFunction<DeviceInfo> speed, Consumer<Notice> notices) {
        if (devices.size() == 1) {
            return devices.get(0);
        }
        Map<DeviceInfo, Double> speeds = new LinkedHashMap<>();
        Map<DeviceInfo, TrainingException> refusals = new HashMap<>();
        for (DeviceInfo device : devices) {
            try {
                speeds.put(device, speed.applyAsDouble(device));
            } catch (TrainingException unusable) {
                refusals.put(device, unusable);
                notices.accept(Notice.note("device " + device.index() + " is not used: " + unusable.problem()));
            }
        }
        if (speeds.isEmpty()) {
            throw Objects.requireNonNull(refusals.get(preferred(devices)));
        }
        return Collections.max(speeds.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private static double exactSpeed(DeviceInfo info) {
        try (Device device = openExact(info, Device.Use.INFERENCE)) {
            return ProductSpeed.gflopsOf(device);
        } catch (DeviceException e) {
            throw refusal(e);
        }
    }

    private static String name(DeviceInfo info) {
        return "device " + info.index() + " (" + info.name() + ", driver " + info.driver() + ")";
    }

    /** Opens and checks a device. No verdict is stored, so each start checks the driver that it has loaded. */
    static GuardedDevice admit(EngineChoice choice, Device.Use use, Consumer<Notice> notices) {
        DeviceInfo info = fastest(candidates(choice), DeviceAdmission::exactSpeed, notices);
        Device device;
        try {
            device = openExact(info, use);
        } catch (DeviceException e) {
            throw refusal(e);
        }
        notices.accept(Notice.note(name(info) + " is exact. This engine is experimental"));
        if (use == Device.Use.TRAINING) {
            notices.accept(
                    Notice.note("the device trains, validates and replays LoRA of Llama-family and BERT-family models;"
                            + " other trainings and all disputes run on the CPU"));
        }
        if (info.type().equals("CPU")) {
            notices.accept(Notice.note("this device is a CPU, so --engine cpu is probably faster"));
        }
        return new GuardedDevice(Accelerator.of(device), notices, new SplittableRandom());
    }

    static synchronized GuardedDevice shared(EngineChoice choice, Consumer<Notice> notices) {
        Shared shared = FOR_INFERENCE.computeIfAbsent(choice, absent -> {
            var latest = new AtomicReference<>(notices);
            return new Shared(
                    admit(
                            choice,
                            Device.Use.INFERENCE,
                            notice -> Objects.requireNonNull(latest.get()).accept(notice)),
                    latest);
        });
        shared.notices.set(notices);
        if (!shared.device.isEnabled()) {
            notices.accept(Notice.warning("the device is disabled since an earlier fault, so the CPU does this work"));
        }
        return shared.device;
    }

    private static Device openExact(DeviceInfo info, Device.Use use) {
        Device device = Device.open(info);
        try {
            OperatorComparison comparison = device.compare(use);
            if (!comparison.exact()) {
                throw new TrainingException(
                        TrainingException.Reason.NOT_REPRODUCIBLE,
                        name(info) + " differs from the Java kernels in "
                                + String.join(", ", comparison.failedOperators()),
                        "try another driver or --device, or leave out --engine");
            }
            return device;
        } catch (RuntimeException e) {
            device.close();
            throw e;
        }
    }

    static TrainingException refusal(DeviceException failure) {
        String remedy = switch (failure.kind()) {
            case NO_DRIVER -> "install your GPU's driver";
            case OUT_OF_MEMORY -> "use a smaller model or a --device with more memory";
            case FAILED -> "try another driver or --device";
        };
        return new TrainingException(
                TrainingException.Reason.ENGINE_UNAVAILABLE,
                String.valueOf(failure.getMessage()),
                remedy + ", or compute on the CPU",
                failure);
    }
}
