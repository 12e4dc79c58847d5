package computer.autonet.cli.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.cli.ClientCommands;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.terminal.Parse;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Charters are checked and simulated without a network. In the JSON here, an apostrophe stands for a quote. */
class CharterCommandsTest {
    @TempDir
    Path temp;

    private String file(String name, String json) throws IOException {
        return Files.writeString(temp.resolve(name), json.replace('\'', '"').replace('~', '\n'))
                .toString();
    }

    /** Both streams, with runs of spaces shortened. */
    private static String run(int status, String... arguments) {
        var text = new StringWriter();
        var out = new PrintWriter(text, true);
        int exit = ClientCommands.shape(ClientCommands.line(new CharterCommands(), arguments[0]))
                .setOut(out)
                .setErr(out)
                .execute(arguments);
        assertThat(exit).as(text.toString()).isEqualTo(status);
        return text.toString().replaceAll(" +", " ");
    }

    private String charter(String fields) throws IOException {
        return file("charter", "{'electorate':" + fields + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'named','signatures':1,'quorum':'100%'   | quorum has no effect beside signatures
        'named','signatures':1,'court':'c'       | signatures has no effect beside court
        'stakers','approval':'10%','debate':true | debate has no effect beside approval
        'named','within':'1d'                    | within has no effect
        'named','least':5                        | least has no effect
        'named','organisations':['a']            | organisations has no effect
        'stakers','registrars':['ann']           | registrars has no effect
        'named','veto':[],'veto-needed':2        | veto-needed has no effect
        'named','spending-period':'1d'           | spending-period has no effect
        'named','veto':'ann, ann'                | veto names 'ann' twice
        'people','registrars':['ann','ann']      | registrars names 'ann' twice
        'named','quorum':0.4                     | write 40% or 0.4%
        'stakers','approval':1                   | write 100% or 1%
        """)
    void cli13AmbiguousOrUnusedFieldsAreRefused(String fields, String error) throws IOException {
        assertThat(run(2, "check", charter(fields)))
                .startsWith("CHARTER_INVALID")
                .contains(error);
    }

    @Test
    void unambiguousSpellingsAreAccepted() throws IOException {
        assertThat(run(
                        0,
                        "check",
                        charter("'named','quorum':'0.4%','threshold':60,'voting':'2 weeks','registrars':[]")))
                .contains("quorum 0.4%", "threshold 60%", "voting 14d");
    }

    @Test
    void anOverrideMayChangeTheProcedureButMustApplyItself() {
        Charter adapted = CharterFile.read("council", Map.of("signatures", "2"))
                .charter(name -> new Identity(Hash.digest(name)), Parse::process);
        assertThat(adapted.procedure()).isInstanceOf(Procedure.Signatures.class);
        assertThatThrownBy(() -> CharterFile.read("circle", Map.of("quorum", "50%")))
                .hasMessageContaining("no effect");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'stakers'                           | alternative 1 | 52.9411%
        'stakers','least':500               | alternative 1 | 100%
        'staking-people','registrars':['r'] | none          | 42.8571%
        'people','registrars':['r']         | none          | 33.3333%
        'named','signatures':2              | none          | 33.3333%
        'stakers','court':'c'               | none          | 33.3333%
        'members','organisations':['x','y'] | alternative 1 | 60%
        """)
    void cli14EachElectorateWeighsByItsOwnRule(String fields, String decision, String share) throws IOException {
        String votes = file("votes", """
            [{'member':'ann','weight':900,'ranking':[1],'organisations':['x','y']},
             {'member':'ben','weight':400,'ranking':[0],'organisations':['y']},
             {'member':'cem','weight':400,'ranking':[0],'organisations':['y']}]
            """);
        assertThat(run(0, "simulate", charter(fields), "--votes", votes))
                .contains("decision " + decision, "\nfor " + share, "is ignored");
    }

    @Test
    void cli14ApprovalsAreAddedUpAndNotRanked() throws IOException {
        String votes = file(
                "votes", "[{'member':'a','weight':60,'ranking':[1,3]},{'member':'b','weight':40,'ranking':[2,3]}]");
        assertThat(run(0, "simulate", "nomic", "--votes", votes)).contains("decision alternative 3", "for 100%");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        [{'member':'a'},~{'member':'a'}]             | a votes twice (line 2
        [{'member':'a','weight':50},~{'member':'b'}] | b has no weight, and others have one (line 2
        [{'member':'a','weight':1,~'weight':2}]      | 'weight' occurs twice (line 2
        {'member':'a'}                               | expected a list (line 1
        [{'member':'a'},~{'weight':1}]               | a vote has no member (line 2
        [{'member':'a','ranking':['x']}]             | 'x' is no value of this kind
        [{'member':'a',~'wieght':3}]                 | there is no field 'wieght'
        """)
    void cli14DoubtfulVotesAreRefused(String votes, String error) throws IOException {
        assertThat(run(2, "simulate", "stakers", "--votes", file("votes", votes)))
                .contains("VOTES_INVALID", error);
    }

    @Test
    void cli07AProgramsAnswerIsNeverAFileName() throws IOException {
        String secret = file("secret", "1234");
        assertThatThrownBy(() -> ProblemCommands.numbers(secret)).hasMessageStartingWith("NUMBERS_INVALID");
    }
}
