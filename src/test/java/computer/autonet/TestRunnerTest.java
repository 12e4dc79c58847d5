package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Skipping what has passed, resuming and sharding in {@code src/test/test}, in a checkout whose tools are scripts that record their calls. */
@Timeout(300)
class TestRunnerTest {
    private static final String MAIN = "src/main/Main.java";
    private static final List<String> GATE =
            List.of("unit-ATest", "unit-BTest", "compat-ATest", "compat-CTest", "recorded-1", "recorded-2");

    /**
     * Compiles a goal only if its list of inputs is empty. A test source lists its stages, and the file {@code target/STAGE-CLASS}
     * makes it fail there. Each class skips a test unless {@code target/tools} exists.
     */
    private static final String MAVEN = """
            for word; do
              case $word in
                -Dtests.reports=*) reports=${word#*=} stage=${word##*/} ;;
                -Dsurefire.excludesFile=*) excludes=${word#*=} ;;
                -Dtests.jvms=*) echo "${word#*=}" >"target/$stage.jvms" ;;
                -Dsurefire.timeout=*) echo "${word#*=}" >"target/$stage.seconds" ;;
              esac
            done
            case $* in
              *spotless:check*) echo format >>target/calls ;;
              *@changed-tests*)
                echo "checked $(cd target/changed-tests/java && echo p/*)" >>target/calls
                ! grep -rq unused target/changed-tests || echo '[WARNING] /Some.java:[1,1] [UnusedVariable] never read' ;;
              *-DskipTests*)
                echo build >>target/calls
                mkdir -p target/classes && touch target/autonet.jar
                for pair in compile:src/main testCompile:src/test/java; do
                  goal=${pair%:*}
                  state=target/maven-status/maven-compiler-plugin/$goal/default-$goal
                  [ ! -s "$state/inputFiles.lst" ] || continue
                  mkdir -p "$state" && echo "$goal" | tee "$state/inputFiles.lst" >>target/calls
                  ! grep -rq unused "${pair#*:}" || echo '[WARNING] /Some.java:[1,1] [UnusedVariable] never read'
                done ;;
              *-Dtest=*) echo named >>target/calls ;;
              *surefire:test*)
                status=0
                for class in ATest BTest CTest; do
                  grep -qx "$stage" "src/test/java/p/$class.java" && ! grep -qx "p/$class.java" "$excludes" || continue
                  echo "$stage-$class" >>target/calls
                  failures=0 skipped=0
                  [ -f target/tools ] || skipped=1
                  [ ! -f "target/$stage-$class" ] || failures=1 status=1
                  printf '<testsuite name="%s" tests="2" errors="0" skipped="%s" failures="%s">\\n%s\\n</testsuite>' \\
                    "$class" "$skipped" "$failures" '<skipped message="set AUTONET_TEST_DATA"/>' >"$reports/TEST-p.$class.xml"
                done
                [ ! -f target/meanwhile ] || sh target/meanwhile
                exit "$status" ;;
            esac
            """;

    @TempDir
    private Path checkout;

    private Path write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text + "\n");
    }

    private void script(String name, String text) throws IOException {
        assertThat(write(name, "#!/bin/sh\n" + text).toFile().setExecutable(true))
                .isTrue();
    }

    @BeforeEach
    void checkOut() throws IOException {
        write("pom.xml", "<project/>");
        write(MAIN, "clean");
        write("src/test/java/p/ATest.java", "unit\ncompat");
        write("src/test/java/p/BTest.java", "unit");
        write("src/test/java/p/CTest.java", "compat");
        for (String name : List.of("test", "progress", "summary", "fingerprints", "selection", "class-inputs.awk")) {
            Path file = Path.of("src/test", name);
            Files.copy(file, checkout.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        script("autonet", "");
        script("src/main/incremental/build", "[ $1 != update ] || exit 3");
        script("bin/npm", "");
        script("bin/mvn", MAVEN);
        script("bin/sleep", "PATH=${PATH#*:} exec sleep 0.05");
        script("contracts/check", "[ $# -gt 0 ] || echo contracts >>target/calls");
        script("src/test/lint/run", "echo lint >>target/calls");
        script("src/test/check-protos", "echo protos >>target/calls");
        script("src/test/check-recordings", "echo recorded-$COMPAT_SET >>target/calls");
        write("data/compat/check.sh", "");
        write("data/compat/1/expected.json", "{}");
        write("data/compat/2/expected.json", "{}");
    }

    /** Runs the script, checks its exit status, and returns the calls that it made. */
    private List<String> run(int status, String arguments) throws Exception {
        Path calls = Files.writeString(
                Files.createDirectories(checkout.resolve("target")).resolve("calls"), "");
        var builder = new ProcessBuilder("sh", "-c", "src/test/test " + arguments)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .redirectOutput(checkout.resolve("target/out").toFile());
        builder.environment().merge("PATH", checkout.resolve("bin") + ":", (path, bin) -> bin + path);
        builder.environment().put("AUTONET_TEST_DATA", "data");
        builder.environment().put("OMP_NUM_THREADS", "1");
        builder.environment().remove("AUTONET_TEST_JVMS");
        assertThat(builder.start().waitFor()).as("%s", output()).isEqualTo(status);
        return Files.readAllLines(calls);
    }

    private String output() throws IOException {
        return Files.readString(checkout.resolve("target/out"));
    }

    @Test
    void aResumedRunRepeatsOnlyFailedAndInterruptedClassesAndSummarisesAll() throws Exception {
        write("src/test/java/p/BTest.java", "unit\ncompat");
        Path failure = write("target/compat-ATest", "");
        run(1, "--suite unit --suite compat");
        Files.delete(failure);
        Path report = checkout.resolve("target/surefire-reports/compat/TEST-p.CTest.xml");
        Files.writeString(report, Files.readString(report).replace("</testsuite>", ""));

        assertThat(run(0, "--suite compat -Dtest=ATest")).containsExactly("named");
        assertThat(run(0, "--suite compat --suite unit --resume"))
                .containsExactly("protos", "compat-ATest", "compat-CTest");
        assertThat(output()).contains("5 passed, 0 failed, 5 skipped");
    }

    /** Runs the gate once, with nothing skipped. */
    private void passTheGate() throws Exception {
        write("target/tools", "");
        assertThat(classesOfTheGate()).containsExactlyInAnyOrderElementsOf(GATE);
    }

    private List<String> classesOfTheGate(String... more) throws Exception {
        return run(0, "--suite unit --suite compat " + String.join(" ", more)).stream()
                .filter(call -> call.endsWith("Test") || call.startsWith("recorded"))
                .toList();
    }

    @Test
    void whatHasPassedIsNotRepeatedEvenAfterAnotherSuiteButIsCounted() throws Exception {
        passTheGate();
        run(0, "--suite models");
        assertThat(output()).contains("0 passed, 0 failed, 0 skipped");

        assertThat(run(0, "--suite unit --suite compat")).containsExactly("protos");
        assertThat(output()).contains("unit: unchanged since it passed", "8 passed, 0 failed, 0 skipped");
        assertThat(classesOfTheGate("--again")).containsExactlyInAnyOrderElementsOf(GATE);
    }

    @Test
    void aChangeToTheProductItsTestDataOrTheArgumentsRepeatsEverything() throws Exception {
        passTheGate();
        for (String file : List.of(MAIN, "src/test/resources/fixture.md", "data/table.csv")) {
            write(file, "changed");
            assertThat(classesOfTheGate()).as(file).containsExactlyInAnyOrderElementsOf(GATE);
        }
        assertThat(classesOfTheGate("-Dtests.jit=4")).containsExactlyInAnyOrderElementsOf(GATE);
    }

    @Test
    void aChangeToTheManualRepeatsOnlyWhatReadsIt() throws Exception {
        write("src/test/java/p/BTest.java", "unit\nimport q.Pages;");
        write("src/test/java/q/Pages.java", "Path.of(\"docs/page.md\")");
        write("src/test/java/p/CTest.java", "compat\n// See \"docs/page.md\" and Pages.");
        passTheGate();

        write("docs/page.md", "changed");
        assertThat(run(0, "--suite unit --suite compat")).containsExactly("protos", "unit-BTest");
        write("docs/reference/cli/train.md", "the recordings' checker reads this");
        assertThat(classesOfTheGate()).containsExactlyInAnyOrder("unit-BTest", "recorded-1", "recorded-2");
    }

    @Test
    void aChangeToATestRepeatsTheClassesThatReachItOrListAllTests() throws Exception {
        write("src/test/java/p/BTest.java", "unit\nnew Fixture()");
        write("src/test/java/p/Fixture.java", "q.Keys.of(1)");
        write("src/test/java/q/Keys.java", "");
        write("src/test/java/p/CTest.java", "compat\nFiles.walk(Path.of(\"src/test/java\"))");
        passTheGate();

        write("src/test/java/q/Keys.java", "changed");
        assertThat(classesOfTheGate()).containsExactlyInAnyOrder("unit-BTest", "compat-CTest");
        write("src/test/java/p/ATest.java", "unit");
        assertThat(classesOfTheGate()).containsExactlyInAnyOrder("unit-ATest", "compat-CTest");
        assertThat(output()).as("without the class that left compat").contains("6 passed");
    }

    @Test
    void aClassThatAResourceNamesCountsForEveryTest() throws Exception {
        write("src/test/resources/META-INF/services/Family", "computer.autonet.toy.Linear");
        write("src/test/java/computer/autonet/toy/Linear.java", "");
        passTheGate();

        write("src/test/java/computer/autonet/toy/Linear.java", "changed");
        assertThat(classesOfTheGate()).hasSize(4).allMatch(call -> call.endsWith("Test"));
    }

    @Test
    void aFailedClassRunsUntilItPasses() throws Exception {
        write("target/tools", "");
        Path failure = write("target/unit-BTest", "");
        run(1, "");
        assertThat(run(1, "")).containsExactly("protos", "unit-BTest");
        Files.delete(failure);
        assertThat(run(0, "")).containsExactly("protos", "unit-BTest");
        assertThat(run(0, "")).containsExactly("protos");
    }

    @Test
    void aPassDoesNotCountIfItsInputsWereEditedMeanwhile() throws Exception {
        write("target/tools", "");
        Path edit = write("target/meanwhile", "echo edited >>src/test/java/p/BTest.java");
        run(0, "");
        Files.delete(edit);
        write("src/test/java/p/BTest.java", "unit");

        assertThat(run(0, "")).contains("unit-BTest").doesNotContain("unit-ATest");
    }

    @Test
    void errorProneChecksOnlyTheChangedTestsWhileSignaturesStay() throws Exception {
        script("src/main/incremental/build", "[ $1 != update ] || [ ! -f target/signature ] || exit 3");
        run(0, "");
        write("src/test/java/p/BTest.java", "unit\nchanged");
        assertThat(run(0, "")).contains("checked p/BTest.java").doesNotContain("build");

        write("src/test/java/p/BTest.java", "unit\nunused");
        run(1, "");
        assertThat(output()).contains("FAILED: findings of Error Prone;");

        write("src/test/java/p/BTest.java", "unit");
        run(0, "");
        write("src/test/java/p/BTest.java", "unit\nanother signature");
        write("target/signature", "");
        assertThat(run(0, "")).contains("testCompile").noneMatch(call -> call.startsWith("checked"));
    }

    @Test
    void shardsTogetherRunEveryClassAndCheckOnce() throws Exception {
        write(MAIN, "unused");
        List<String> calls = new ArrayList<>();
        for (int shard = 1; shard <= 3; shard++) {
            write("target/test-passed/contracts", "stale");
            write("target/test-passed/format", "stale");
            write("target/test-passed/lint", "stale");
            List<String> own = run(shard == 2 ? 1 : 0, "--suite unit --suite compat --shard " + shard + "/3");
            assertThat(own).anyMatch(call -> call.endsWith("Test"));
            calls.addAll(own);
        }
        assertThat(calls)
                .containsOnlyOnce(
                        "unit-ATest",
                        "unit-BTest",
                        "compat-ATest",
                        "compat-CTest",
                        "contracts",
                        "format",
                        "lint",
                        "protos",
                        "recorded-1",
                        "recorded-2");
    }

    @Test
    void theBuildAndItsChecksAreRepeatedOnlyAfterAChange() throws Exception {
        run(0, "");
        Path jar = Files.setLastModifiedTime(checkout.resolve("target/autonet.jar"), FileTime.fromMillis(0));
        assertThat(run(0, "")).containsExactly("protos", "unit-ATest", "unit-BTest");
        assertThat(Files.getLastModifiedTime(jar))
                .as("the launcher must take the jar as current")
                .isGreaterThanOrEqualTo(Files.getLastModifiedTime(checkout.resolve(MAIN)));

        write("target/classes/Main.class", "of another build");
        assertThat(run(0, "-Dtest=ATest")).containsExactly("build", "named");
        write("src/test/java/p/CTest.java", "unused");
        assertThat(run(1, "")).contains("testCompile", "format").doesNotContain("compile", "contracts");
    }

    @Test
    void aFindingFailsEveryRunEvenIfAnotherBuildCompiledItFirst() throws Exception {
        run(0, "");
        write(MAIN, "unused");
        run(0, "-Dtest=ATest");
        run(1, "");
        run(1, "--resume");
        assertThat(output()).contains("FAILED: findings of Error Prone;");
    }

    @Test
    void onlyNamedClassesRunOnAnIncrementalBuild() throws Exception {
        script("src/main/incremental/build", "echo $1 >>target/calls");
        assertThat(run(0, "-Dtest=ATest")).containsExactly("update", "named");
        assertThat(run(0, "--suite compat"))
                .containsSubsequence("begin", "build", "end")
                .doesNotContain("update");
        assertThat(run(0, "-Dtest=ATest -Pcoverage")).containsExactly("begin", "build", "named");

        script("src/main/incremental/build", "exit 1");
        assertThat(run(1, "-Dtest=ATest")).isEmpty();
    }

    @Test
    void theContractsAreLeftOutOnAPlatformWithoutForge() throws Exception {
        script("contracts/check", Files.readString(Path.of("contracts/check")));
        script("bin/node", "");
        script("bin/uname", "echo Darwin arm64");
        write("contracts/package-lock.json", "{}");
        write("contracts/node_modules/.autonet-lock", "{}");
        run(0, "--json");
        assertThat(output()).contains("left out: the contracts' build and tests", "\"contracts\":\"left out\"");
    }

    @Test
    void aCheckThatFailedOrLackedAToolIsRepeated() throws Exception {
        script("src/test/lint/run", "echo lint >>target/calls; echo 'left out: ruff'");
        script("contracts/check", "[ $# -gt 0 ] || ! echo contracts >>target/calls");
        run(1, "");
        assertThat(run(1, "--resume")).contains("lint", "contracts");
    }

    @Test
    void theLastLineCountsWhatWasLeftOut() throws Exception {
        Files.delete(checkout.resolve("data/compat/check.sh"));
        run(0, "--suite compat");
        assertThat(output())
                .endsWith("all passed; left out: suites 9, tests 2, other checks 2 (3 for lack of test data)\n");
    }

    @Test
    void theNumberOfJvmsFollowsTheCoresAndNotTheLaunchersThreadLimit() throws Exception {
        for (String cores : List.of("1", "2")) {
            script("bin/nproc", "echo ${OMP_NUM_THREADS:-" + cores + "}");
            run(0, "--suite models");
            assertThat(checkout.resolve("target/models.jvms")).hasContent(cores);
        }
    }

    @Test
    void aLongSuiteMayRunForHoursAndAHangInTheGateEndsSooner() throws Exception {
        run(0, "--suite models --suite compat");
        assertThat(checkout.resolve("target/models.seconds")).hasContent("21600");
        assertThat(checkout.resolve("target/compat.seconds")).hasContent("4200");
    }

    @Test
    void wrongArgumentsAreRefusedBeforeAnythingRuns() throws Exception {
        for (String wrong : List.of(
                "--shard", "--shard 2", "--shard 0/2", "--shard=3/2", "--resume -Dtest=ATest", "--resume --again")) {
            assertThat(run(2, wrong)).isEmpty();
            assertThat(output()).startsWith("USAGE: ");
        }
    }
}
