package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.GeneratedPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EnvironmentReferenceTest {
    @Test
    void thePageListsExactlyTheVariablesThatTheSourceReads() throws IOException {
        Map<String, Set<String>> readers = EnvironmentReads.inSources();
        var reference = new EnvironmentReference();

        List<String> listed = reference.variables();
        assertThat(readers.keySet().stream().filter(name -> !listed.contains(name)))
                .as("variables that the source reads: describe them in %s", EnvironmentReference.LIST)
                .isEmpty();
        assertThat(listed.stream().filter(name -> !readers.containsKey(name)))
                .as("nothing reads these: remove them from %s, or extend EnvironmentReads", EnvironmentReference.LIST)
                .isEmpty();
        assertThat(reference.productVariables())
                .filteredOn(name -> Set.of(EnvironmentReads.TESTS).equals(readers.get(name)))
                .as("only tests read these: move them to the last section of %s", EnvironmentReference.LIST)
                .isEmpty();
        GeneratedPage.check(
                Path.of("docs/reference/environment.md"), reference.page(readers), EnvironmentReferenceTest.class);
    }

    @Test
    void readsAreFoundInEveryLanguageAndWritesAreNot() {
        assertThat(EnvironmentReads.in("src/main/java/A.java", """
                static final String NAME = "ONE";
                System.getenv(NAME); System.getenv().getOrDefault("TWO", "NO"); variable(windows() ? "THREE" : "FOUR");
                @Option(defaultValue = "${env:FIVE:-}") builder.environment().put("AUTONET_SET", "1");
                """))
                .containsOnly("ONE", "TWO", "THREE", "FOUR", "FIVE");
        assertThat(EnvironmentReads.in("sdk/python/a.py", """
                os.environ["SET"] = os.environ.get("ONE") or os.environ["TWO"] or "all_proxy" in os.environ
                """)).containsOnly("ONE", "TWO", "ALL_PROXY");
        assertThat(EnvironmentReads.in("sdk/typescript/a.ts", "process.env.ONE ?? env[\"TWO\"]"))
                .containsOnly("ONE", "TWO");
        assertThat(EnvironmentReads.in("autonet", "#!/bin/sh\nSET=$ONE TWO=${TWO:-2}; echo $SET $PWD"))
                .containsOnly("ONE", "TWO");
        assertThat(EnvironmentReads.in("deploy/a.conf", "a = ${?ONE}, b = ${autonet.name}"))
                .containsOnly("ONE");
    }
}
