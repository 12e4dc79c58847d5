package computer.autonet;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rules with which {@link ArchitectureTest} confines checks of a round's mode and of the rules version. */
final class ModeRules {
    private static final String FACTORY = "RoundPolicies";

    private static final Set<String> POLICIES = Set.of(
            "DataPolicy", "PayPolicy", "SettlementPolicy", "VerificationPolicy", "WitnessPolicy", "TrainingSource");

    /** The fields and methods that reveal a mode, by class. */
    private static final Map<String, Set<String>> MODES = Map.of(
            "ProjectTerms",
            Set.of(
                    "ownerData",
                    "privateData",
                    "samples",
                    "safeguards",
                    "challenges",
                    "isConsortium",
                    "bounty",
                    "privateWeight",
                    "escapeProbability"),
            "TaskTerms",
            Set.of("data", "assignment", "hasOwnerData", "isPublic", "samples", "isSampled", "safeguards", "bounty"),
            "Safeguards",
            Set.of("forcedErrors", "challenges", "openData", "consortium", "bounty", "equals"),
            "ChallengeTerms",
            Set.of("openData"),
            "OwnerData",
            Set.of("reproducible", "membership", "scaling", "isConfidential"),
            "ScalingTerms",
            Set.of("checkers", "quorum", "bestRound"),
            "ReplayScope",
            Set.of("isSampled"),
            FACTORY,
            Set.of("select"));

    /** Methods of the terms that only store or copy a mode. */
    private static final Set<String> COPIES = Set.of(
            "<init>",
            "with",
            "withJoiningTime",
            "withHeadStart",
            "forTask",
            "safeguardsOrNone",
            "scalingOrNone",
            "previous");

    /** The classes, or single methods, that may read a mode, by reason. */
    private static final Map<String, Set<String>> MODE_READERS = Map.of(
            "selects the policies, or checks that their combination is legal",
            Set.of(FACTORY, "ProjectTermsValidator", "RoundProofs"),
            "implements part of one policy, and reads its parameters",
            Set.of(
                    "BountyStatus",
                    "HeadStart",
                    "OwnerData",
                    "OwnerDataset",
                    "ReplayScope",
                    "RoundChallenges.terms",
                    "RoundRanking",
                    "RoundReport.takesBaseLoss",
                    "SamplingBond",
                    "RevealedWork.pledge",
                    "TaskTerms.answerSeed",
                    "TaskTerms.headStartMillis",
                    "TaskTerms.hiddenTasks",
                    "TaskTerms.shardOf",
                    "TrainingReplay"),
            "matches a worker's configuration and consent to a project",
            Set.of("AutoJoiner", "ParticipantStarter", "PrivateSolver", "ProjectWork", "SolverBriefing"),
            "fakes a vote without the engine",
            Set.of("LazyCoordinator"),
            "writes terms from flags",
            Set.of("NewProjectOptions", "ProjectCommands", "ProjectLauncher", "TrainingJob", "SafeguardOptions"),
            "starts the participants that a resumed run's terms need",
            Set.of("EmbeddedNetwork.<init>"),
            "downloads the validation set for a report",
            Set.of("ModelDelivery.fetchValidation"),
            "describes terms to a user",
            Set.of(
                    "BountyPreview",
                    "BountyProposer",
                    "Oversight",
                    "ProjectReport",
                    "ProjectStatus",
                    "ReportTrial.dataAccess",
                    "ReportTrial.facts",
                    "SafeguardReport",
                    "TaskCommands",
                    "TrainingJson",
                    "TrainingMeasure",
                    "TrainingResult",
                    "TrainWorkflow"),
            "checks that a command or flag applies to a project",
            Set.of(
                    "AccountCommands",
                    "ChallengeCommand",
                    "MarketMembers",
                    "RepeatCommand",
                    "TrainingRun",
                    "WorkerEngine",
                    "WatchdogCommand"));

    private static final Map<String, Set<String>> VERSION_READERS = Map.of(
            "selects a version's logic",
            Set.of("RulesFeature", "Kernel"),
            "defines and enacts versions",
            Set.of("Law", "Parameter", "ConstitutionRules", "ConstitutionGuard", "KnownVersions", "LawCodec"),
            "refuses new work under old rules, or upgrades them",
            Set.of("NewWork", "RulesUpgrade"),
            "writes the version into a genesis",
            Set.of("EmbeddedNetwork", "LocalFederation"),
            "detects any change of version during a vote",
            Set.of("DaoHandler", "DaoTransition"));

    static final ArchRule MODE_READS = noClasses()
            .that(describe(
                    "are not policies",
                    (JavaClass type) -> !isPolicy(outermost(type)) && !isListed(MODE_READERS, type)))
            .should(access("read a round's mode", ModeRules::readsMode))
            .because(
                    "a mode is chosen once: add a method to the policy from RoundPolicies or TrainingSource.of, and call it"
                            + " (docs/internals/extending.md, How to add a verification policy)");

    static final ArchRule POLICY_VARIANTS = noClasses()
            .that(describe(
                    "are neither policies nor their factory",
                    (JavaClass type) -> !isPolicy(outermost(type))
                            && !outermost(type).getSimpleName().equals(FACTORY)))
            .should()
            .dependOnClassesThat(describe("are variants of a policy", ModeRules::isVariant))
            .because(
                    "callers must not ask which policy they have: add a method to the policy instead of using instanceof");

    /** Demos are exempt: they write the version into a genesis. */
    static final ArchRule VERSION_READS = noClasses()
            .that(describe("do not manage versions", (JavaClass type) -> !isListed(VERSION_READERS, type)))
            .and()
            .resideOutsideOfPackage("computer.autonet.app.demo..")
            .should(access(
                    "read the rules version",
                    use -> Set.of("Law.rulesVersion", "Parameter.RULES_VERSION")
                            .contains(use.getTargetOwner().getSimpleName() + "." + use.getName())))
            .because("one table knows the versions: add a RulesFeature, and call its isEnacted or unlessEnacted");

    private ModeRules() {}

    private static boolean readsMode(JavaAccess<?> use) {
        String from = use.getOrigin().getName();
        boolean definesMode = isMode(use.getOriginOwner(), from)
                || (MODES.containsKey(use.getOriginOwner().getSimpleName()) && COPIES.contains(from));
        String method = use.getOriginOwner().getSimpleName() + "." + from;
        return isMode(use.getTargetOwner(), use.getName())
                && !definesMode
                && MODE_READERS.values().stream().noneMatch(names -> names.contains(method));
    }

    private static boolean isMode(JavaClass owner, String member) {
        return MODES.getOrDefault(owner.getSimpleName(), Set.of()).contains(member);
    }

    private static boolean isPolicy(JavaClass type) {
        return POLICIES.contains(type.getSimpleName()) || isVariant(type);
    }

    private static boolean isVariant(JavaClass type) {
        return Stream.concat(type.getAllRawSuperclasses().stream(), type.getAllRawInterfaces().stream())
                .anyMatch(parent -> POLICIES.contains(parent.getSimpleName()));
    }

    private static boolean isListed(Map<String, Set<String>> byReason, JavaClass type) {
        return byReason.values().stream()
                .anyMatch(names -> names.contains(outermost(type).getSimpleName()));
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(ModeRules::outermost).orElse(type);
    }

    /** Matches calls, method references and field accesses. */
    private static ArchCondition<JavaClass> access(String description, Predicate<JavaAccess<?>> matches) {
        return new ArchCondition<>(description) {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                type.getAccessesFromSelf().stream()
                        .filter(matches)
                        .forEach(use -> events.add(SimpleConditionEvent.satisfied(use, use.getDescription())));
            }
        };
    }
}
