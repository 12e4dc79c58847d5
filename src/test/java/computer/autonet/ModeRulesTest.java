package computer.autonet;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.ShardVerification;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.VerificationPolicy;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ModeRulesTest {
    static final class Offender {
        boolean branches(ProjectTerms project, Optional<TaskTerms> task, VerificationPolicy policy, Law law) {
            return project.privateData()
                    || task.filter(TaskTerms::hasOwnerData).isPresent()
                    || policy instanceof ShardVerification
                    || law.rulesVersion() > 2;
        }
    }

    private final JavaClasses offender = new ClassFileImporter().importClasses(Offender.class, ShardVerification.class);

    @Test
    void aModeReadByCallOrMethodReferenceIsReportedWithTheAlternative() {
        assertThatThrownBy(() -> ModeRules.MODE_READS.check(offender))
                .hasMessageContainingAll("privateData()", "hasOwnerData()", "RoundPolicies");
    }

    @Test
    void anInstanceofCheckOfAPolicyIsReportedWithTheAlternative() {
        assertThatThrownBy(() -> ModeRules.POLICY_VARIANTS.check(offender))
                .hasMessageContainingAll("ShardVerification", "add a method to the policy");
    }

    @Test
    void aVersionComparisonIsReportedWithTheAlternative() {
        assertThatThrownBy(() -> ModeRules.VERSION_READS.check(offender))
                .hasMessageContainingAll("rulesVersion()", "RulesFeature");
    }
}
