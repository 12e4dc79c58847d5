package computer.autonet.lies;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No proof tells a high asking price from a false one. */
class StoragePriceTest {
    @Test
    void aScriptPaysAVeryHighPriceWithAWarningUnlessItHasABudget(@TempDir Path folder) throws Exception {
        String blob = Hash.digest("public".getBytes(UTF_8)).toHex();
        List<String> printed = new ArrayList<>();
        Story story = new Story("prices")
                .file("public", "public")
                .given("blob put ~/public --policy 1+1")
                .step("without a budget", run -> {
                    run.command("blob pay " + blob);
                    printed.add(run.printed.toString());
                })
                .aside()
                .commands("blob pay --budget 1 " + blob);

        assertThat(new Walk(folder, Integer.MAX_VALUE, "exorbitant price").through(story))
                .isNotEmpty()
                .allMatch(finding -> finding.startsWith("without a budget"));
        assertThat(printed).first().asString().doesNotContain("warning");
        assertThat(printed).last().asString().contains("warning: ", "--budget limits the cost", "pays for 1 blob");
    }
}
