package computer.autonet.cli.serve;

import computer.autonet.support.UserError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the values of {@code --alias}. */
final class ModelAliases {
    private final Map<String, String> models = new LinkedHashMap<>();

    /** @param names of the served models */
    ModelAliases(List<String> names, List<String> given) {
        for (String text : given) {
            String[] parts = text.split("=", 2);
            String model = parts.length == 2 ? parts[1] : names.size() == 1 ? names.get(0) : "";
            if (!names.contains(model)) {
                throw new UserError(
                        "OPTIONS_INVALID",
                        "--alias " + text + " names none of the served models",
                        "write "
                                + names.stream()
                                        .map(name -> parts[0] + "=" + name)
                                        .collect(Collectors.joining(" or ")));
            }
            if (parts[0].isBlank() || names.contains(parts[0]) || models.put(parts[0], model) != null) {
                throw new UserError(
                        "OPTIONS_INVALID", "the alias '" + parts[0] + "' is empty or taken", "choose another");
            }
        }
    }

    List<String> of(String model) {
        return models.entrySet().stream()
                .filter(alias -> alias.getValue().equals(model))
                .map(Map.Entry::getKey)
                .toList();
    }
}
