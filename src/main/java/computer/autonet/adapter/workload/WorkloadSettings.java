package computer.autonet.adapter.workload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.workload.WorkloadException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The content of a workload's {@code cloud.json}.
 *
 * @param lazy files and folders that are fetched on demand
 * @param timeoutSeconds for the start, and for each answer
 * @param providers addresses of the only providers; empty for any
 * @param folder the name of a provider's local folder; empty for none
 * @param callers the only Auto IDs that get answers, with those below them; empty for anyone
 */
public record WorkloadSettings(
        List<String> command,
        List<String> lazy,
        int memoryMiB,
        int processes,
        int cpus,
        int timeoutSeconds,
        List<String> providers,
        String folder,
        List<String> callers) {
    public static final String FILE = "cloud.json";

    private static final WorkloadSettings DEFAULTS =
            new WorkloadSettings(List.of(), List.of(), 256, 64, 1, 30, List.of(), "", List.of());
    private static final int MAX_ITEMS = 100;

    /** Reads and validates the file's text, and fills in the defaults. */
    public static WorkloadSettings parse(String text) {
        try {
            if (!(WorkloadManifest.JSON.readTree(text) instanceof ObjectNode given)) {
                throw invalid("the content is not a JSON object", "write {\"command\": [\"python3\", \"server.py\"]}");
            }
            ObjectNode merged = WorkloadManifest.JSON.valueToTree(DEFAULTS);
            List<String> keys =
                    merged.properties().stream().map(Map.Entry::getKey).toList();
            given.fieldNames()
                    .forEachRemaining(key -> require(
                            keys.contains(key), "the key '" + key + "' is unknown", "use " + String.join(", ", keys)));
            merged.setAll(given);
            WorkloadSettings settings = WorkloadManifest.JSON.treeToValue(merged, WorkloadSettings.class);
            settings.validate();
            return settings;
        } catch (JsonProcessingException e) {
            if (e instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()) {
                throw invalid(
                        mapping.getPath().get(0).getFieldName() + " has the wrong type",
                        "use a whole number for a limit, a string for folder, and a list of strings otherwise");
            }
            throw invalid(
                    "invalid JSON or a repeated key"
                            + (e.getLocation() == null
                                    ? ""
                                    : " at line " + e.getLocation().getLineNr() + ", column "
                                            + e.getLocation().getColumnNr()),
                    "correct it");
        }
    }

    void validate() {
        require(
                !command.isEmpty() && !command.get(0).isBlank(),
                "command is missing",
                "give the program and its arguments as a list");
        require(
                command.stream().allMatch(word -> word.matches("[^$\\x00]{0,4096}")),
                "command has a dollar sign, a NUL or a word of over 4,096 characters",
                "move it into a script");
        require(
                Stream.of(command, lazy, providers, callers).allMatch(list -> list.size() <= MAX_ITEMS),
                "a list has more than " + MAX_ITEMS + " items",
                "shorten it");
        range("memoryMiB", memoryMiB, 16, 1 << 20);
        range("processes", processes, 8, 1_024);
        range("cpus", cpus, 1, 256);
        range("timeoutSeconds", timeoutSeconds, 1, 300);
        providers.forEach(provider -> require(
                provider.matches("[0-9a-f]{64}"),
                "the provider '" + provider + "' is not an address",
                "write all 64 digits in lower case"));
        callers.forEach(caller -> require(
                caller.matches("autoid:[0-9a-f]{64}(/[a-z0-9][a-z0-9._-]{0,62}){0,3}"),
                "the caller '" + caller + "' is not a full Auto ID",
                "copy it from id show"));
        require(
                folder.matches("[A-Za-z0-9_-]{0,64}"),
                "folder is not a name",
                "use the NAME of the provider's --folder NAME=DIR");
        require(
                folder.isEmpty() || !(providers.isEmpty() || callers.isEmpty()),
                "folder needs providers and callers",
                "list who has the data and who may ask");
    }

    public long memoryBytes() {
        return (long) memoryMiB << 20;
    }

    /** Whether a full Auto ID is listed, or is below a listed one. */
    public boolean lists(String caller) {
        return callers.stream().anyMatch(listed -> (caller + "/").startsWith(listed + "/"));
    }

    private static void range(String key, int value, int min, int max) {
        require(value >= min && value <= max, key + " is " + value, "give " + min + " to " + max);
    }

    static void require(boolean holds, String cause, String remedy) {
        if (!holds) {
            throw invalid(cause, remedy);
        }
    }

    private static WorkloadException invalid(String cause, String remedy) {
        return new WorkloadException("SETTINGS_INVALID", FILE + ": " + cause, remedy);
    }
}
