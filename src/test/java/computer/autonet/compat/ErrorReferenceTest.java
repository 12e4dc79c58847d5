package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.GeneratedPage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ErrorReferenceTest {
    @Test
    void thePageListsEveryCodeOfTheSourceWithItsAreaAndMessage() throws Exception {
        String page = ErrorReference.page();

        GeneratedPage.check(Path.of("docs/reference/errors.md"), page, ErrorReferenceTest.class);
        assertThat(page.lines().filter(line -> line.matches("\\| `\\w+` (\\|[^|]*)?\\|  \\|.+")))
                .as("codes without an area or a message: add a description to ErrorReference, or extend it")
                .isEmpty();
    }

    @Test
    void computedValuesInAMessageBecomeEllipses() {
        assertThat(MessageTemplate.arguments("""
                name(a, ")") + " has " + n + " rows", busy ? "wait %d s".formatted(f(1, 2)) : "retry", e); next("x");
                """, 0)).containsExactly("… has … rows", "wait … s", "…");
        assertThat(MessageTemplate.arguments("f\"{row.label} is \" 'gone' if old else 'new', `use ${name}`)", 0))
                .containsExactly("… is gone", "use …");
        assertThat(MessageTemplate.shellWord("echo \"no $(basename \"$file\") in ${folder}\" >&2", 5))
                .isEqualTo("no … in …");
    }
}
