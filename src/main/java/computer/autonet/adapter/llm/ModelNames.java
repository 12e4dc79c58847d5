package computer.autonet.adapter.llm;

import java.util.Locale;
import java.util.regex.Pattern;

/** Compares a requested model name with the name in an answer, which servers spell in their own ways. */
final class ModelNames {
    /** A dated snapshot, a revision or a quantisation. A suffix such as {@code -mini} is another model. */
    private static final String VARIANT = "([-@]\\d{4}-\\d\\d-\\d\\d|[-@]\\d{8}|-\\d{3,4}|:[\\w.-]+)?";

    private ModelNames() {}

    /** llama.cpp serves one model whatever the request says, and names its file, which tells nothing certain about the model. */
    static boolean isFile(String reported) {
        return reported.matches("(?i).*[.-]gguf(:[\\w.-]+)?");
    }

    static boolean same(String requested, String reported) {
        return bare(reported).matches(Pattern.quote(bare(requested)) + VARIANT);
    }

    private static String bare(String name) {
        return name.substring(name.lastIndexOf('/') + 1)
                .toLowerCase(Locale.ROOT)
                .replaceFirst("[:-]latest$", "");
    }
}
