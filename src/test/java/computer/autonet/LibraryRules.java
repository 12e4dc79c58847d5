package computer.autonet;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.service.train.TrainingRun;
import computer.autonet.terminal.output.OutputOptions;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The boundary between the library and its front ends, which {@link ArchitectureTest} checks. */
final class LibraryRules {
    private static final Set<String> FORBIDDEN = Set.of(
            "System.out",
            "System.err",
            "System.console",
            "System.exit",
            "Runtime.exit",
            "Runtime.halt",
            "FileDescriptor.out",
            "FileDescriptor.err");

    static final ArchRule NO_FAMILIES_IN_COMMANDS = noClasses()
            .that()
            .resideInAPackage("computer.autonet.cli..")
            .should()
            .dependOnClassesThat(resideInAPackage("computer.autonet.ml.model..").or(assignableTo(ModelFamily.class)))
            .because("a command parses and prints; ml.selection and service.train decide by family");

    static final ArchRule ONE_WAY_TO_TRAIN = noClasses()
            .that()
            .resideOutsideOfPackages(packages("api", "service.train"))
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(TrainingRun.class)
            .because("front ends call api.Autonet");

    static final ArchRule NO_PRINTING = noClasses()
            .that()
            .resideInAnyPackage(packages(
                    "agent",
                    "api",
                    "service.train",
                    "service.local",
                    "service.bridge",
                    "ml",
                    "engine",
                    "client",
                    "audit",
                    "support"))
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "it prints or exits",
                    access -> access.getName().equals("printStackTrace")
                            || FORBIDDEN.contains(access.getTargetOwner().getSimpleName() + "." + access.getName())))
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("picocli..", "computer.autonet.cli..")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(OutputOptions.class)
            .because("the library reports to its caller's listener, and fails with an exception");

    static final ArchRule NO_JOIN = noClasses()
            .that()
            .resideInAnyPackage(packages("api", "service.train"))
            .should()
            .callMethod(CompletableFuture.class, "join")
            .because("an interrupt cancels a call: use Interruptibly.join");

    private LibraryRules() {}

    private static String[] packages(String... names) {
        return Stream.of(names).map(name -> "computer.autonet." + name + "..").toArray(String[]::new);
    }

    static void checkSignatures(JavaClasses classes) {
        assertThat(classes.stream()
                        .filter(type -> type.getPackageName().equals("computer.autonet.api")
                                && type.getModifiers().contains(JavaModifier.PUBLIC))
                        .flatMap(type -> type.getMembers().stream())
                        .filter(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
                        .flatMap(member -> member.getAllInvolvedRawTypes().stream())
                        .filter(type ->
                                !type.isPrimitive() && !type.getName().matches("(java|computer[.]autonet[.]api)[.].*"))
                        .map(JavaClass::getSimpleName)
                        .distinct())
                .as("types in the library's signatures, which a release freezes: wrap any other")
                .containsOnly("RemoteGateway", "HostPort", "SigningKey", "Identity");
    }
}
