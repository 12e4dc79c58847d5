package computer.autonet.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import computer.autonet.base.Bytes;
import computer.autonet.protocol.account.KeyHistory;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Forbids a second way from a gateway's answer to an encryption key. */
class KeyLookupTest {
    private static final Pattern KEY_BYTES = Pattern.compile(
            "[.](KeyHistory[.](now|at)|(RegisteredKey|MarketOffer|KeyChanged|RegisterKey)[.](key|getKey)|Backing[.]keys)[(]");

    /** These read keys of other uses, print keys, or only ask whether one exists. */
    private static final String NOT_ENCRYPTING =
            "BridgeKeyCommands|Certifier|CommitteeSeat|Enrolment|ExitBalances|KeyCommands|ProjectReviews";

    private static final ArchRule ONE_LOOKUP = noClasses()
            .that()
            .haveNameNotMatching(".*[.](Readers|SignedKeys|" + NOT_ENCRYPTING + ")([$].*)?")
            .should()
            .accessTargetWhere(DescribedPredicate.<JavaAccess<?>>describe(
                    "a listed key is read",
                    access ->
                            KEY_BYTES.matcher(access.getTarget().getFullName()).find()))
            .because("a gateway can list any key: use Readers.key or SignedKeys.offered");

    static final class Offender {
        Optional<Bytes> key(Optional<KeyHistory> listed) {
            return listed.flatMap(KeyHistory::now);
        }
    }

    @Test
    void key08NoOtherClassReadsAListedKey() {
        ONE_LOOKUP.check(new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .withImportOption(location -> Stream.of("v1", "protocol", "codec", "ml")
                        .noneMatch(layer -> location.contains("/computer/autonet/" + layer + "/")))
                .importPackages("computer.autonet"));
    }

    @Test
    void aSecondLookupIsReportedWithTheAlternative() {
        assertThatThrownBy(() -> ONE_LOOKUP.check(new ClassFileImporter().importClasses(Offender.class)))
                .hasMessageContainingAll("Offender.key", "use Readers.key");
    }
}
