package computer.autonet.ml.hub;

import computer.autonet.ml.data.DataException;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.IoFailure;
import computer.autonet.support.OperatingSystem;
import computer.autonet.support.net.Egress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The environment variables and the saved login of Python's {@code huggingface_hub}, with the same precedence (DATA-11). */
final class HubEnvironment {
    private static final String DEFAULT_ENDPOINT = "https://huggingface.co";
    private static final int MAX_TOKEN_BYTES = 8 << 10;

    private final Map<String, String> variables;

    HubEnvironment(Map<String, String> variables) {
        this.variables = Map.copyOf(variables);
    }

    Egress egress() {
        return new Egress(variables);
    }

    /** The first of these variables that is set and not blank. */
    private Optional<String> variable(String... names) {
        return Arrays.stream(names)
                .map(variables::get)
                .filter(Objects::nonNull)
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private boolean isOn(String name) {
        return variable(name)
                .filter(value -> value.matches("(?i)1|on|yes|true"))
                .isPresent();
    }

    /** Without a final slash. */
    String endpoint() {
        return variable("HF_ENDPOINT").orElse(DEFAULT_ENDPOINT).replaceFirst("/+$", "");
    }

    boolean isOffline() {
        return isOn("HF_HUB_OFFLINE");
    }

    Path home() {
        return path("HF_HOME")
                .or(() -> path("XDG_CACHE_HOME").map(cache -> cache.resolve("huggingface")))
                .orElseGet(() -> Path.of(userHome(), ".cache", "huggingface"));
    }

    Path pythonCache() {
        return path("HF_HUB_CACHE", "HUGGINGFACE_HUB_CACHE").orElseGet(() -> home().resolve("hub"));
    }

    private Optional<Path> path(String... names) {
        return variable(names).map(value -> Path.of(value.startsWith("~/") ? userHome() + value.substring(1) : value));
    }

    private String userHome() {
        return variable(OperatingSystem.isWindows() ? "USERPROFILE" : "HOME").orElse(System.getProperty("user.home"));
    }

    /** From a variable, or else from the file that {@code hf auth login} writes. */
    Optional<String> token() {
        return variable("HF_TOKEN", "HUGGING_FACE_HUB_TOKEN")
                .map(token -> checked(token, "HF_TOKEN", "set it to the token alone"))
                .or(() -> isOn("HF_HUB_DISABLE_IMPLICIT_TOKEN") ? Optional.empty() : savedToken());
    }

    private Optional<String> savedToken() {
        Path file = path("HF_TOKEN_PATH").orElseGet(() -> home().resolve("token"));
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        String remedy = "log in again with hf auth login, or set HF_TOKEN or HF_HUB_DISABLE_IMPLICIT_TOKEN=1";
        try {
            String text = new String(BoundedInput.read(file, MAX_TOKEN_BYTES, "a token"), StandardCharsets.UTF_8);
            return Optional.of(text.replace("\uFEFF", "").strip())
                    .filter(token -> !token.isEmpty())
                    .map(token -> checked(token, file.toString(), remedy));
        } catch (IOException e) {
            throw new DataException(
                    DataException.Reason.DOWNLOAD_FAILED, file + " cannot be read: " + IoFailure.reason(e), remedy, e);
        }
    }

    private static String checked(String token, String source, String remedy) {
        if (!token.matches("\\p{Graph}+")) {
            throw new DataException(
                    DataException.Reason.DOWNLOAD_FAILED, source + " contains spaces or special characters", remedy);
        }
        return token;
    }
}
