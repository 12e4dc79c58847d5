package computer.autonet;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceRule;
import com.typesafe.config.ConfigFactory;
import computer.autonet.base.DeclaredKind;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindCodec;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.predict.Samples;
import computer.autonet.wire.WireMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** The directions between layers (docs/internals/architecture.md), each as a rule that names what a layer may use. */
@AnalyzeClasses(
        packages = "computer.autonet",
        importOptions = {DoNotIncludeTests.class, ArchitectureTest.WrittenByHand.class})
class ArchitectureTest {
    /** Leaves out what protoc made, which is more than all the rest and uses nothing of it. */
    static final class WrittenByHand implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("/computer/autonet/v1/");
        }
    }

    private static final String ROOT = "computer.autonet.";
    /** The generated messages and services live in this package of their own. */
    private static final String GENERATED = ROOT + "v1";

    private static final String SUPPORT = ROOT + "support..";

    /** Packages of others whose name has no dot. */
    private static final Set<String> VENDORS = Set.of("scala", "picocli", "okhttp3");

    private static String[] packages(String layer, String... allowed) {
        return Stream.concat(
                        Stream.of(
                                ROOT + layer + "..",
                                SUPPORT,
                                "java..",
                                "javax.crypto..",
                                "javax.net.ssl..",
                                "org.jspecify.."),
                        Stream.of(allowed).map(p -> (p.contains(".") || VENDORS.contains(p) ? p : ROOT + p) + ".."))
                .toArray(String[]::new);
    }

    private static ArchRule only(String layer, String... allowed) {
        return classes()
                .that()
                .resideInAPackage(ROOT + layer + "..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(packages(layer, allowed));
    }

    @ArchTest
    static final ArchRule base = only("base");

    @ArchTest
    static final ArchRule support = only(
            "support",
            "base",
            "com.fasterxml.jackson",
            "okhttp3",
            "org.apache.commons.io",
            "org.slf4j",
            "javax.security.auth");

    @ArchTest
    static void net05OnlyListedClassesOpenConnections(JavaClasses classes) {
        ConnectionRules.check(classes);
    }

    @ArchTest
    static void onlyListedMethodsCallTheGatewayOrAcceptARisk(JavaClasses classes) throws IOException {
        GatewayRules.checkReads(classes);
    }

    @ArchTest
    static void theRisksOfGatewaysEqualTheDocumentedOnes(JavaClasses unused) throws IOException {
        GatewayRules.checkTable();
    }

    @ArchTest
    static final ArchRule daemonThreadsComeFromOneFactory = noClasses()
            .that()
            .resideOutsideOfPackage(SUPPORT)
            .should()
            .accessTargetWhere(methodsOf(Thread.class, "setDaemon"::equals))
            .because("support.DaemonThreads creates them");

    @ArchTest
    static final ArchRule jsonMappersAreSharedAndNeverReconfigured = noClasses()
            .that()
            .resideOutsideOfPackage(SUPPORT)
            .should()
            .accessTargetWhere(methodsOf(
                    ObjectMapper.class, name -> name.matches("<init>|(enable|disable|config|set|register).*")))
            .because("JsonMappers.JSON has the default settings, and JsonMapper.builder() makes others");

    @ArchTest
    static final ArchRule protocol =
            only("protocol", "base", "org.bouncycastle", "com.amazon.corretto.crypto", "cafe.cryptography");

    @ArchTest
    static final ArchRule curvesStayInCrypto = noClasses()
            .that()
            .resideInAPackage(ROOT + "protocol..")
            .and()
            .resideOutsideOfPackage(ROOT + "protocol.crypto..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.bouncycastle..", "com.amazon.corretto.crypto..", "cafe.cryptography..");

    @ArchTest
    static final ArchRule port = only("port", "protocol", "base");

    @ArchTest
    static final ArchRule codec =
            only("codec", "protocol", "base", GENERATED, "com.google.protobuf", "com.google.gson");

    @ArchTest
    static final ArchRule audit = only("audit", "codec", "protocol", "port", "base", GENERATED, "com.google.protobuf");

    @ArchTest
    static final ArchRule wire = only(
            "wire",
            "base",
            "org.apache.pekko",
            "scala",
            "com.typesafe.config",
            "org.slf4j",
            "com.esotericsoftware.kryo");

    /** A message that the list of the wire lacks would be refused when it is first sent. */
    @ArchTest
    static void everyMessageOfTheWireIsListed(JavaClasses classes) {
        Set<String> listed =
                ConfigFactory.parseResourcesAnySyntax("cluster").getConfigList("autonet.kryo.classes").stream()
                        .map(entry -> entry.getString("class"))
                        .collect(Collectors.toSet());
        assertThat(classes.stream()
                        .filter(type -> type.isRecord() && type.isAssignableTo(WireMessage.class))
                        .map(JavaClass::getName))
                .as("records that travel between nodes: list each under autonet.kryo.classes in cluster.conf, with"
                        + " a number and a manifest that were never used")
                .isNotEmpty()
                .isSubsetOf(listed);
    }

    @ArchTest
    static final ArchRule peer = only(
            "peer",
            "wire",
            "codec",
            "protocol",
            "port",
            "base",
            GENERATED,
            "com.google.protobuf",
            "org.apache.pekko",
            "scala",
            "org.slf4j");

    @ArchTest
    static final ArchRule process = only(
            "process",
            "wire",
            "codec",
            "protocol",
            "port",
            "base",
            "org.apache.pekko",
            "scala",
            GENERATED,
            "com.google.protobuf",
            "com.typesafe.config",
            "org.slf4j");

    /** Actors of the host know nobody who reaches processes from outside. */
    @ArchTest
    static final ArchRule hostDoesNotKnowAccess = noClasses()
            .that()
            .resideInAPackage(ROOT + "process.host..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "process.access..");

    /** A package that a reader can take in. Its subpackages count on their own. */
    private static final int MAX_FILES = 55;

    @ArchTest
    static void packagesAreSmall(JavaClasses classes) {
        assertThat(classes.stream()
                        .filter(JavaClass::isTopLevelClass)
                        .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .filter(files -> files.getValue() > MAX_FILES))
                .as("packages of more than %d files: split each by topic", MAX_FILES)
                .isEmpty();
    }

    @ArchTest
    static final ArchRule packagesOfAppHaveNoCycles =
            slices().matching(ROOT + "app.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule cliFeaturesHaveNoCycles =
            slices().matching(ROOT + "cli.(*)..").should().beFreeOfCycles();

    /** Duplicate names in which both classes are public API or are named in configuration. */
    private static final Set<String> FROZEN_DUPLICATES =
            Set.of("process.host.Answer", "protocol.storage.Claim", "protocol.overlay.Letter");

    @ArchTest
    static void topLevelClassNamesAreUnique(JavaClasses classes) {
        assertThat(classes.stream()
                        .filter(JavaClass::isTopLevelClass)
                        .filter(type -> !type.getPackageName().equals(ROOT + "adapter.chain.contract"))
                        .filter(type ->
                                !FROZEN_DUPLICATES.contains(type.getName().substring(ROOT.length())))
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !name.equals("package-info"))
                        .collect(Collectors.groupingBy(name -> name, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .filter(name -> name.getValue() > 1))
                .as("top-level classes with the same name: give the newer one a more specific name")
                .isEmpty();
    }

    @ArchTest
    static final ArchRule entity = only(
            "entity",
            "process",
            "codec",
            "protocol",
            "port",
            "base",
            GENERATED,
            "com.google.protobuf",
            "org.apache.pekko",
            "scala",
            "org.slf4j");

    /** A kind that is not declared would be refused when its first process is named. */
    @ArchTest
    static void everyKindIsDeclared(JavaClasses classes) {
        Set<String> declared = ServiceLoader.load(DeclaredKind.class).stream()
                .map(provider -> provider.type().getName())
                .collect(Collectors.toSet());
        assertThat(classes.stream()
                        .filter(type -> !type.isInterface() && type.isAssignableTo(DeclaredKind.class))
                        .map(JavaClass::getName))
                .as("kinds of process: name each in META-INF/services/" + DeclaredKind.class.getName())
                .isNotEmpty()
                .isSubsetOf(declared);
        assertThat(Kind.all())
                .as("the kinds that stand in base.Kind: give each a definition beside those of codec.kind")
                .contains(
                        Kind.CONSTITUTION,
                        Kind.ACCOUNT,
                        Kind.PROJECT,
                        Kind.TASK,
                        Kind.SOLVER,
                        Kind.COORDINATOR,
                        Kind.AGGREGATOR,
                        Kind.COMMITTEE);
    }

    @ArchTest
    static final ArchRule client = only(
            "client",
            GENERATED,
            ROOT + "port.market",
            "codec",
            "protocol",
            "base",
            "javax.net",
            "com.google.protobuf",
            "com.google.rpc",
            "org.apache.pekko",
            "io.grpc");

    @ArchTest
    static final ArchRule engine = only(
            "engine",
            "client",
            "audit",
            GENERATED,
            "codec",
            "protocol",
            "port",
            "base",
            "com.google.protobuf",
            "io.grpc",
            "org.slf4j");

    @ArchTest
    static final ArchRule gateway = only(
            "gateway",
            "process",
            "codec",
            "protocol",
            "port",
            "base",
            GENERATED,
            "com.google.protobuf",
            "com.google.rpc",
            "com.fasterxml.jackson",
            "com.typesafe.config",
            "org.apache.pekko",
            "io.grpc",
            "org.slf4j",
            "scala");

    @ArchTest
    static final ArchRule jacksonStaysInTheHttpEdge = noClasses()
            .that()
            .resideInAPackage(ROOT + "gateway..")
            .and()
            .resideOutsideOfPackage(ROOT + "gateway.http..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml.jackson..");

    /** Each edge translates for its own callers; what all of them ask stands in the package above. */
    @ArchTest
    static final ArchRule gatewayKnowsNoEdge = noClasses()
            .that()
            .resideInAPackage(ROOT + "gateway")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "gateway.(*)..");

    @ArchTest
    static final ArchRule edgesKnowNoOtherEdge = slices().matching(ROOT + "gateway.(*)..")
            .should()
            .notDependOnEachOther()
            .because("a later edge is a package of its own over the gateway");

    private static final String[] CLIENT_SIDE = {
        "terminal",
        "client",
        GENERATED,
        "audit",
        "codec",
        "protocol",
        "port",
        "base",
        "picocli",
        "com.fasterxml.jackson",
        "com.google.protobuf",
        "io.grpc"
    };

    @ArchTest
    static final ArchRule terminal = only("terminal", CLIENT_SIDE);

    /** Commands that only talk to a gateway, and get adapters through {@code CliContext}. */
    private static final DescribedPredicate<JavaClass> CLIENT_COMMANDS = resideInAnyPackage(
            ROOT + "cli",
            ROOT + "cli.account..",
            ROOT + "cli.audit..",
            ROOT + "cli.governance..",
            ROOT + "cli.program..",
            ROOT + "cli.storage..",
            ROOT + "cli.project..");

    /** The classes of higher layers that client commands share with the model server. They obey the same rules. */
    private static final DescribedPredicate<JavaClass> CLIENT_CODE =
            CLIENT_COMMANDS.or(belongToAnyOf(Predictor.class, RemoteModel.class, Samples.class));

    @ArchTest
    static final ArchRule clientCommands = classes()
            .that(CLIENT_CODE)
            .should()
            .onlyDependOnClassesThat(CLIENT_CODE.or(resideInAnyPackage(packages("service.output", CLIENT_SIDE))));

    @ArchTest
    static final ArchRule output =
            only("service.output", "terminal", "base", "com.fasterxml.jackson", "org.apache.parquet", "shaded.parquet");

    /** A query needs no actor system, which takes longer to start than the rest of the command. */
    @ArchTest
    static final ArchRule onlyANodeHasActors = noClasses()
            .that()
            .resideInAPackage(ROOT + "client..")
            .and()
            .doNotHaveFullyQualifiedName(ROOT + "client.NodeGateway")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.pekko..", "scala..", "com.typesafe..");

    @ArchTest
    static final ArchRule servicesParseNoCommandLine = noClasses()
            .that()
            .resideInAPackage(ROOT + "service..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(ROOT + "cli..", "picocli..")
            .because("a command in cli passes values to its service");

    @ArchTest
    static final ArchRule servicesReturnTypedResults = noClasses()
            .that()
            .resideInAnyPackage(ROOT + "service..", ROOT + "agent..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "terminal.output..")
            .because("a service returns a record, and its command prints that");

    @ArchTest
    static final ArchRule commandsKnowNoModelFamily = LibraryRules.NO_FAMILIES_IN_COMMANDS;

    @ArchTest
    static final ArchRule frontEndsTrainThroughTheLibrary = LibraryRules.ONE_WAY_TO_TRAIN;

    @ArchTest
    static final ArchRule theLibraryNeitherPrintsNorExits = LibraryRules.NO_PRINTING;

    @ArchTest
    static final ArchRule aTrainingWaitsInterruptibly = LibraryRules.NO_JOIN;

    @ArchTest
    static void theLibraryExposesNoInternalType(JavaClasses classes) {
        LibraryRules.checkSignatures(classes);
    }

    @ArchTest
    static final ArchRule productCommandsAreInCli = classes()
            .that()
            .areAnnotatedWith(Command.class)
            .should()
            .resideInAnyPackage(ROOT + "cli..", ROOT + "app.demo..", ROOT + "app.bench..")
            .orShould()
            .haveNameMatching(".*[.]app[.](Main|CompletionCommand|HelpCommand)");

    @ArchTest
    static final ArchRule servicesHaveNoCycles =
            slices().matching(ROOT + "service.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule modelFamiliesAreIndependent = slices().matching(ROOT + "ml.model.(*)..")
            .should()
            .notDependOnEachOther()
            // Qwen3-Embedding is an encoder made of a decoder's layers.
            .ignoreDependency(ROOT + "ml.model.bert.Backbones", ROOT + "ml.model.llama.DecoderBackbone")
            .because("code that families share belongs in ml.model");

    @ArchTest
    static final ArchRule sharedModelCodeKnowsNoFamily = noClasses()
            .that()
            .resideInAPackage(ROOT + "ml.model")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "ml.model.(*)..");

    @ArchTest
    static final ArchRule modelsRunOnTheirBackEnd = noClasses()
            .that()
            .resideInAnyPackage(ROOT + "ml.model..", ROOT + "ml.language..", ROOT + "ml.inference..")
            // Training by rewards and the folding of a graph's constants are defined only on the CPU.
            .and()
            .haveNameNotMatching(".*[.](TreeDecoder|GraphStage)([$].*)?")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*[.]Cpu(Ops|Tensor)")
            .because("a model is written once, against Ops, and gets its pass from a Backend");

    @ArchTest
    static final ArchRule mlUsesOnlyPortsAndRules = noClasses()
            .that()
            .resideInAPackage(ROOT + "ml..")
            .should()
            .dependOnClassesThat(resideInAPackage(ROOT + ".")
                    .and(not(resideInAnyPackage(packages("ml", "port", "protocol", "base")))));

    @ArchTest
    static final ArchRule blob = only("adapter.blob", "port", "base", "com.github.luben.zstd", "org.rocksdb");

    @ArchTest
    static final ArchRule data = only(
            "ml.data",
            ROOT + "ml.hub",
            ROOT + "ml.template",
            "port",
            "base",
            ROOT + "protocol.learning",
            ROOT + "protocol.project",
            ROOT + "ml.model",
            ROOT + "ml.training",
            ROOT + "ml.weights",
            "ai.djl",
            "com.fasterxml.jackson",
            "javax.imageio",
            "javax.xml.stream",
            "com.github.luben.zstd",
            "com.sun.management",
            "com.twelvemonkeys",
            "org.apache.commons",
            "org.apache.parquet",
            "okhttp3",
            "org.tukaani.xz",
            "shaded.parquet");

    @ArchTest
    static final ArchRule hub = only(
            "ml.hub",
            "port",
            "base",
            ROOT + "ml.data",
            ROOT + "ml.model",
            ROOT + "ml.weights",
            "com.fasterxml.jackson",
            "okhttp3");

    @ArchTest
    static final ArchRule folder = only(
            "ml.folder",
            "port",
            "base",
            ROOT + "protocol.learning",
            ROOT + "ml.data",
            ROOT + "ml.hub",
            ROOT + "ml.model",
            ROOT + "ml.weights",
            "com.fasterxml.jackson");

    @ArchTest
    static final ArchRule template = only("ml.template", "port", "base", ROOT + "ml.data", "com.fasterxml.jackson");

    @ArchTest
    static final ArchRule work = only("adapter.work", "port", "base");

    @ArchTest
    static final ArchRule training = only(
            "ml.training",
            "port",
            "base",
            ROOT + "ml.tensor",
            ROOT + "ml.device",
            "ai.djl",
            "com.sun.jna",
            "org.tukaani.xz");

    @ArchTest
    static final ArchRule device = only("ml.device", "port", "base", ROOT + "ml.tensor", "com.sun.jna");

    @ArchTest
    static final ArchRule tensor = only("ml.tensor", "port", "jdk.incubator.vector", "com.sun.management");

    @ArchTest
    static final ArchRule weights = only("ml.weights", "port", "com.fasterxml.jackson", "com.google.protobuf");

    @ArchTest
    static final ArchRule model = only(
            "ml.model",
            "port",
            "base",
            ROOT + "protocol.scoring",
            ROOT + "protocol.learning",
            ROOT + "ml.tensor",
            ROOT + "ml.weights",
            "com.fasterxml.jackson");

    @ArchTest
    static final ArchRule kernelsArePortable = noClasses()
            .that()
            .resideInAnyPackage(ROOT + "ml.tensor..", ROOT + "ml.language..", ROOT + "ml.model..")
            .should()
            .accessTargetWhere(
                    methodsOf(Math.class, name -> name.matches("exp.*|log.*|pow|cbrt|hypot|a?(sin|cos|tan).*")))
            .orShould()
            .accessTargetWhere(methodsOf(java.util.stream.DoubleStream.class, name -> name.matches("sum.*|average")))
            .orShould()
            .accessTargetWhere(DescribedPredicate.describe(
                    "lanes are reduced", access -> access.getName().startsWith("reduceLanes")))
            .because("their results differ between machines: use StrictMath, Kernels or Reductions");

    @ArchTest
    static final ArchRule wasm = only(
            "adapter.wasm",
            "port",
            ROOT + "protocol.program",
            ROOT + "protocol.learning",
            ROOT + "protocol.message",
            "base",
            "com.dylibso.chicory",
            "com.fasterxml.jackson");

    @ArchTest
    static final ArchRule evaluation = only("ml.evaluation", "port", ROOT + "ml.data", ROOT + "protocol.learning");

    @ArchTest
    static final ArchRule report =
            only("ml.report", "port", "base", ROOT + "ml.data", ROOT + "ml.folder", ROOT + "ml.evaluation");

    @ArchTest
    static final ArchRule grammar = only("ml.grammar", "port", "com.fasterxml.jackson");

    @ArchTest
    static final ArchRule language = only(
            "ml.language",
            "port",
            "base",
            ROOT + "protocol.learning",
            ROOT + "ml.data",
            ROOT + "ml.folder",
            ROOT + "ml.hub",
            ROOT + "ml.model",
            ROOT + "ml.tensor",
            ROOT + "ml.training");

    @ArchTest
    static final ArchRule inference = only(
            "ml.inference",
            "port",
            "base",
            ROOT + "protocol.learning",
            ROOT + "ml.data",
            ROOT + "ml.folder",
            ROOT + "ml.hub",
            ROOT + "ml.grammar",
            ROOT + "ml.language",
            ROOT + "ml.model",
            ROOT + "ml.tensor",
            ROOT + "ml.training",
            "com.fasterxml.jackson");

    @ArchTest
    static final ArchRule sandbox = only("adapter.sandbox", "port");

    @ArchTest
    static final ArchRule workload =
            only("adapter.workload", "port", "base", ROOT + "protocol.deployment", "com.fasterxml.jackson");

    @ArchTest
    static final ArchRule llm = only("adapter.llm", "port", "base", "okhttp3", "com.fasterxml.jackson");

    @ArchTest
    static final ArchRule kubernetes = only("adapter.kubernetes", "port", "base", "com.fasterxml.jackson");

    @ArchTest
    static final ArchRule metrics = only("adapter.metrics", "port", "base", "io.micrometer");

    @ArchTest
    static final ArchRule keystore =
            only("adapter.keystore", "port", ROOT + "protocol.crypto", "base", "org.bouncycastle", "org.slf4j");

    @ArchTest
    static final ArchRule chain = only(
            "adapter.chain",
            "port",
            ROOT + "protocol.bridge",
            ROOT + "protocol.crypto",
            ROOT + "protocol.law",
            ROOT + "protocol.role",
            "base",
            "org.web3j",
            "okhttp3",
            "io.reactivex",
            "com.fasterxml.jackson",
            "org.slf4j");

    @ArchTest
    static final ArchRule cassandra =
            only("adapter.cassandra", "port", "base", "com.datastax.oss.driver", "org.apache.pekko");

    @ArchTest
    static final ArchRule journal = only(
            "adapter.journal",
            "port",
            "base",
            ROOT + "adapter.cassandra",
            "com.datastax.oss.driver",
            "com.typesafe.config",
            "org.apache.pekko",
            "org.rocksdb",
            "scala");

    @ArchTest
    static final ArchRule lease = only(
            "adapter.lease",
            "port",
            "base",
            ROOT + "adapter.cassandra",
            ROOT + "adapter.journal",
            "com.datastax.oss.driver",
            "com.typesafe.config",
            "org.apache.pekko",
            "scala");

    /** Each vendor's package has a rule above; one without a rule would be a deny-list of nothing. */
    @ArchTest
    static final ArchRule everyAdapterIsListed = classes()
            .that()
            .resideInAPackage(ROOT + "adapter..")
            .should()
            .resideInAnyPackage(Stream.of(
                            "blob",
                            "work",
                            "wasm",
                            "sandbox",
                            "workload",
                            "llm",
                            "kubernetes",
                            "metrics",
                            "keystore",
                            "chain",
                            "cassandra",
                            "journal",
                            "lease")
                    .map(vendor -> ROOT + "adapter." + vendor + "..")
                    .toArray(String[]::new))
            .because("an adapter needs a rule of its own here that says which vendor it may use");

    @ArchTest
    static final ArchRule noNodeLoadsAnOpenClDriver = noClasses()
            .that()
            .resideOutsideOfPackages(ROOT + "ml.training..", ROOT + "ml.device..")
            .and()
            .haveNameNotMatching(".*[.]DeviceCommand")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*[.](DeviceAdmission|device[.]Device)")
            .because("a driver can crash its process (DEVICE-06): use a device through a worker");

    @ArchTest
    static final ArchRule onlyCommandsWithAnEngineAdmitADevice = noClasses()
            .that()
            .haveNameNotMatching(
                    ".*[.](ModelLoader|EngineOption|WorkerEngine|TrainingRun|SharedModel|JobModel|ServeCommand|MarketServeCommand)")
            .should()
            .callMethodWhere(DescribedPredicate.describe(
                    "admits a device",
                    call -> call.getTarget()
                            .getFullName()
                            .matches(".*[.](EngineChoice[.]admit|ModelLoader[.]on[(][^,]*EngineChoice).*")))
            .because("nodes, jurors and buyers compute on the CPU (DEVICE-06, DEVICE-08)");

    @ArchTest
    static final ArchRule nobodyImportsApp = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + "app..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "app..");

    @ArchTest
    static final ArchRule theMcpSdkStaysInItsCommand = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + "cli.mcp..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.modelcontextprotocol..", "reactor..");

    @ArchTest
    static final ArchRule web3jStaysInItsAdapter = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + "adapter.chain..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.web3j..");

    @ArchTest
    static final ArchRule djlStaysInTrainingAndTokenizers = noClasses()
            .that()
            .resideOutsideOfPackages(ROOT + "ml.training..", ROOT + "ml.data.text..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("ai.djl..");

    private static DescribedPredicate<JavaAccess<?>> methodsOf(Class<?> owner, Predicate<String> names) {
        return DescribedPredicate.describe(
                "such a method of " + owner.getName(),
                access -> access.getTargetOwner().isEquivalentTo(owner) && names.test(access.getName()));
    }

    private static DescribedPredicate<JavaClass> in(String packages, Class<?>... but) {
        return resideInAPackage(packages)
                .and(not(belongToAnyOf(but)))
                .as("classes of " + packages + " but "
                        + Stream.of(but).map(Class::getSimpleName).toList());
    }

    /** Time, chance, files and networks are arguments: what is decided follows from the log alone. */
    @ArchTest
    static final ArchRule protocolIsDeterministic = noClasses()
            .that()
            .resideInAnyPackage(ROOT + "protocol..", ROOT + "base..")
            .should()
            .accessTargetWhere(methodsOf(System.class, name -> !name.equals("arraycopy")))
            .orShould()
            .accessTargetWhere(methodsOf(Math.class, "random"::equals))
            .orShould()
            .accessTargetWhere(methodsOf(StrictMath.class, "random"::equals))
            .orShould()
            .dependOnClassesThat(in("java.time..", Duration.class))
            .orShould()
            .dependOnClassesThat(in("java.io..", ByteArrayOutputStream.class, Serializable.class))
            .orShould()
            .dependOnClassesThat(in(SUPPORT))
            .orShould()
            .dependOnClassesThat(in("java.nio.file.."))
            .orShould()
            .dependOnClassesThat(in("java.nio.channels.."))
            .orShould()
            .dependOnClassesThat(in("java.net.."))
            .orShould()
            .dependOnClassesThat(in("javax.net.."))
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(
                    java.lang.ProcessBuilder.class,
                    java.lang.Thread.class,
                    java.util.concurrent.ThreadLocalRandom.class,
                    java.util.Random.class,
                    java.util.SplittableRandom.class,
                    java.util.UUID.class);

    /** A stream of bytes that follows from a seed is handed to libraries as their SecureRandom; nobody else has one. */
    @ArchTest
    static final ArchRule protocolDrawsNoRandomness = noClasses()
            .that()
            .resideInAnyPackage(ROOT + "protocol..", ROOT + "base..")
            .and()
            .doNotHaveFullyQualifiedName(ROOT + "protocol.crypto.SeededStream")
            .should()
            .accessTargetWhere(methodsOf(java.security.SecureRandom.class, name -> true));

    /** Numbers in the rules that the law does not hold, and why governance can do without each. */
    private static final Map<String, Set<String>> NOT_LAW = Map.of(
            "it keeps the state of one process small",
            Set.of(
                    "AccountRules.MAX_ASSETS",
                    "Citation.MAX_CHARACTERS",
                    "CourtTerms.MAX_NAMED_JURORS",
                    "MarketTerms.MAX_MEMBERS",
                    "ProviderRecord.MAX_COURTS",
                    "ReportTrial.MAX_STATEMENT",
                    "BountyTerms.MAX_COLUMNS",
                    "BountyTerms.MAX_NAME",
                    "BountyTerms.MAX_ROUNDS",
                    "ReplayProof.LINKS",
                    "RoundChecks.MAX_PENDING",
                    "UpdateCheck.MAX_CHECKERS",
                    "UpdateCheck.MAX_PANELS",
                    "UpdateCheck.MAX_SEATS",
                    "AccountRules.MAX_LOCKS",
                    "AgreementTerms.MAX_BLOBS",
                    "AgreementTerms.MAX_PERIODS",
                    "AgreementTerms.MAX_SAMPLES",
                    "AutoidRules.MAX_AUTHORIZATIONS",
                    "AutoidRules.MAX_CERTIFICATES",
                    "AutoidRules.MAX_CERTIFICATE_BYTES",
                    "AutoidRules.MAX_DEPTH",
                    "AutoidRules.MAX_KEYS",
                    "AutoidRules.MAX_PAYMENTS",
                    "AutoidRules.MAX_SWEPT_ROWS",
                    "AutoidRules.MAX_WATCHERS",
                    "CommitteeRules.MAX_WAITING",
                    "Attesters.MOST",
                    "Attestation.MAX_ITEMS",
                    "SignerSet.MAX_SEATS",
                    "ConstitutionRules.MAX_AMENDMENTS",
                    "ConstitutionRules.MAX_TEXT",
                    "CourtRules.KEPT_TRIALS",
                    "CourtRules.MAX_ARCHIVED",
                    "ProgramState.KEPT_COMPUTATIONS",
                    "PrunedHistory.KEPT",
                    "PrunedHistory.MAX_STEP",
                    "CourtRules.MAX_JURORS",
                    "CourtRules.MAX_NAME",
                    "CourtRules.MAX_PARTIES",
                    "CourtRules.MAX_RULINGS",
                    "CourtRules.MAX_TEXT",
                    "ReplayableModel.WEIGHT_DIGITS",
                    "CourtTerms.MAX_APPEALS",
                    "CourtTerms.MOST_SEATS",
                    "Matter.MAX_IMAGES",
                    "TrialRules.MAX_EXHIBITS",
                    "TrialRules.MAX_TEXT",
                    "DaoRules.MAX_APPROVED",
                    "DaoRules.MAX_NAME",
                    "DaoRules.MAX_LINKS",
                    "DaoRules.MAX_NAMED",
                    "DeploymentRules.MAX_BILLS",
                    "MarketRules.MAX_DEBTS",
                    "DaoRules.MAX_OPEN",
                    "DaoRules.MAX_TEXT",
                    "DeploymentRules.MAX_REASON",
                    "ApprovedTerms.MAX_REPLICAS",
                    "FederationHandler.MAX_JOINS",
                    "FederationTerms.MAX_MEMBERS",
                    "FederationTerms.MAX_SETTINGS",
                    "FederationTerms.MAX_SUMS",
                    "Goal.MAX_LIMITS",
                    "MarketRules.MAX_BLOB_BYTES",
                    "SoldFunction.MAX_FILES",
                    "MarketRules.MAX_CAPACITY",
                    "MarketRules.MAX_OPEN",
                    "MarketRules.MAX_STAKED_OPEN",
                    "MarketRules.STAKE_PER_OPEN",
                    "MarketRules.MAX_ACKNOWLEDGED",
                    "StakeRaises.MAX_LOCKS",
                    "MarketRules.MAX_PAYLOAD_BYTES",
                    "MarketRules.MAX_PROVIDERS",
                    "MarketRules.MAX_REASON_BYTES",
                    "MarketRules.MAX_TABS",
                    "Measures.MAX_MEASURES",
                    "Measures.MAX_PAYMENTS",
                    "Plan.MAX_PIECES",
                    "Plan.MAX_SIZE",
                    "Plan.MAX_TEXT",
                    "Plan.MAX_TITLE",
                    "Plan.MOST_TEAMS",
                    "ProblemRules.MAX_FAILURES",
                    "ProjectTransition.MOST_TURNS",
                    "ProblemRules.MAX_TEAMS",
                    "ProposalRules.MAX_CHAINS",
                    "ProposalRules.MAX_OWN_REMARKS",
                    "ProposalRules.MAX_REMARK",
                    "ProposalRules.MAX_REMARKS",
                    "CoordinatorRules.MAX_PROJECTS",
                    "CoordinatorRules.MAX_SEATS",
                    "Draws.MAX_CANDIDATES",
                    "KeyRules.MAX_REGISTRATIONS",
                    "Mandate.MAX_DEPTH",
                    "MandateRules.MAX_MANDATES",
                    "PhaseTimes.OTHER_MODELS",
                    "ProgramState.MOST_TICKS",
                    "ProgramState.MOST_WAITING",
                    "ProgramState.MOST_WAITING_BYTES",
                    "NamedMembers.MAX_MEMBERS",
                    "OwnerData.MAX_SHARDS",
                    "HiddenTaskReport.MAX_LEVELS",
                    "TaskProposers.MAX_PROPOSERS",
                    "TaskProposers.MAX_TASKS",
                    "ProjectState$Founded.MAX_SUMMARIES",
                    "ProjectState$Founded.MAX_TRUTHS",
                    "ProjectTerms.MAX_ATTEMPTS",
                    "ProjectTerms.MAX_NAME",
                    "ProjectTerms.MAX_NAMED",
                    "ProjectTerms.MAX_ROUNDS",
                    "ProjectTerms.MAX_SAMPLES",
                    "ProjectTerms.MAX_TRUTHS",
                    "SolverRules.MAX_CAPACITY",
                    "SolverRules.MAX_PROJECTS"),
            "it is the range of a number, or the size that arithmetic was proven for",
            Set.of(
                    "AgreementTerms.CHUNK",
                    "PayPeriod.POINTS",
                    "BountyFit.MAX_WEIGHT",
                    "BountyFloor.MAX_MICROS",
                    "BountyTerms.BOUNTY_PER_FEE",
                    "BountyTerms.FEE_ROUNDS",
                    "FittedWeights.MAX_CHANGE",
                    "FittedWeights.MAX_WEIGHT",
                    "NonNegativeQuadratic.ENTRIES_PER_VARIABLE",
                    "OutputBlend.MAX_HALVINGS",
                    "OutputBlend.MIN_CURVATURE",
                    "OutputBlend.NEWTON_STEPS",
                    "OutputBlend.RIDGE",
                    "SoldFunction.ROUND",
                    "AgreementTerms.GIBIBYTE_DAY",
                    "CommitteeState$Member.NEVER",
                    "FineLimit.ALL",
                    "MarketCommand$ChallengeAnswer.WHOLE",
                    "DeploymentRules.MAX_LIFE_MILLIS",
                    "ApprovedTerms.MAX_MILLIS",
                    "ApprovedTerms.MIN_MILLIS",
                    "EvidenceDigest.MAX_CLASS",
                    "Fixed.FRACTION_BITS",
                    "Fixed.ONE",
                    "Fixed.U16_MAX",
                    "Gains.NATS_PER_MICRO_NAT",
                    "Letter.FRAME",
                    "MarketTerms.MAX_MILLIS",
                    "MarketTerms.MIN_MILLIS",
                    "RequestSecret.ENVELOPE_BYTES",
                    "Numbers.MOST",
                    "ProgramRules$Turn.ATN",
                    "ProgramRules$Turn.MOST_GAS",
                    "DeclaredModel.MAX_BYTES",
                    "Recipe.COST_PER_PIXEL",
                    "Recipe.MAX_BATCH",
                    "Recipe.MAX_CLASSES",
                    "Recipe.MAX_SIDE",
                    "Recipe.MAX_STEPS",
                    "Recipe.MICROS",
                    "Recipe.MIN_SIDE",
                    "Tank.HOUR_MILLIS",
                    "Weights.WHOLE_ROW",
                    "YumaEpoch.MAX_COLUMNS",
                    "YumaEpoch.MAX_ROWS",
                    "YumaParameters.MILLION"),
            "it is how long processes wait for one another, and nobody's pay or stake depends on it",
            Set.of(
                    "AccountRules.FOUNDING_MILLIS",
                    "AgreementRules.MOST_ASKED",
                    "AgreementTerms.LEAST_ANSWER_MILLIS",
                    "AgreementTerms.MOST_MILLIS",
                    "Cron.SHORTEST_MILLIS",
                    "ConstitutionCommand$ProposeAmendment.LOCK_MILLIS",
                    "ProgramRequest$Fuel.LOCK_MILLIS",
                    "CourtTerms.MOST_MILLIS",
                    "DaoRules.ASK_AGAIN_MILLIS",
                    "DaoRules.ASSEMBLED_MILLIS",
                    "DeploymentRules.BARRED_PERIODS",
                    "DeploymentRules.MARGIN_MILLIS",
                    "DeploymentRules.SILENT_PERIODS",
                    "FederationTerms.MAX_WAIT_MILLIS",
                    "MarketTerms.MARGIN_MILLIS",
                    "MarketTerms.RETRIAL_MILLIS",
                    "BridgeState.LOST_MILLIS",
                    "Plan.MOST_MILLIS",
                    "ProblemRules.AGAIN_MILLIS",
                    "ProjectRules.ASK_AGAIN_MILLIS",
                    "Stage.BEACON_PATIENCES",
                    "TrialRules.AGAIN_MILLIS"),
            "the machine wasm-1 has it, and whoever repeats its computations needs the same",
            Set.of(
                    "Answer.SENDING",
                    "Image.MOST_BLOBS",
                    "Letter.BYTE",
                    "Letter.KEEPING",
                    "Run.IMAGE_BYTES",
                    "Run.IMAGE_GAS",
                    "Run.IMAGE_MESSAGES",
                    "Run.MOST"),
            "a bond must not end before attesters or jurors have decided whose it is",
            Set.of(
                    "CourtTerms.LONGEST_JURY_MILLIS",
                    "ReportTrial.MIN_LOCK",
                    "ProgramRequest$Vouch.LOCK_MILLIS",
                    "ProgramRequest$Vouch.RULING_MILLIS"),
            "logs hold it as the number of a signature scheme or a ruling",
            Set.of("ReportedProject.DISMISSED", "ReportedProject.UPHELD", "KeyProof.VRF"),
            "beacons, proofs, or a party's time to answer, are safe only with it",
            Set.of("ReportTrial.MIN_SCALED_MILLIS", "CommitteeRules.LOOK_BACK", "CommitteeState.RESTART_HEARTBEATS"),
            "it is this program's choice and no rule's: its newest version, or what its clients or a genesis put into terms",
            Set.of(
                    "ConstitutionGuard.LATEST",
                    "FittedWeights.LUCK_PER_OPTIMISM",
                    "NetworkCourt.BOND",
                    "NetworkCourt.FEE",
                    "NetworkCourt.VOTE_MILLIS",
                    "OwnerData.RULES_VERSION",
                    "ProjectTerms.USUAL_SHARE",
                    "Sampling.EXPENSIVE_STEP",
                    "Sampling.MIN_SEGMENT_STEPS",
                    "Sampling.SAMPLES",
                    "Sampling.SEGMENTS"),
            "principle P5 needs it, and principles do not change",
            Set.of("ConstitutionGuard.LEAST_COORDINATORS"),
            "with fewer nobody can be outvoted, and a vote that is not open is no number",
            Set.of("CourtTerms.LEAST_MODELS", "CourtTerms.LEAST_SEATS", "JurySeat.SILENT", "Plan.LEAST_TEAMS"));

    /** LAW-01: governance can change a parameter, and no constant, of each declared kind and of what they share. */
    @ArchTest
    static void law01RulesHaveNoConstantThatTheLawShouldHold(JavaClasses classes) {
        Set<String> listed = NOT_LAW.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        Set<String> rules = Stream.concat(
                        Stream.of("rewards", "role", "scoring", "yuma").map(shared -> ROOT + "protocol." + shared),
                        Kind.all().stream()
                                .map(kind ->
                                        KindCodec.of(kind).commands().type().getPackageName()))
                .collect(Collectors.toSet());
        Set<String> found = classes.stream()
                .filter(type -> rules.stream().anyMatch(rule -> (type.getPackageName() + ".").startsWith(rule + ".")))
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getModifiers().containsAll(Set.of(JavaModifier.STATIC, JavaModifier.FINAL)))
                .filter(field -> field.getRawType().isPrimitive()
                        || field.getRawType().isAssignableTo(Number.class)
                        || Set.of(ROOT + "base.Amount", Duration.class.getName())
                                .contains(field.getRawType().getName()))
                .filter(field -> !field.getModifiers().contains(JavaModifier.SYNTHETIC))
                .map(field -> field.getOwner().getName().replaceFirst(".*[.]", "") + "." + field.getName())
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(found)
                .as("constants in rules: make each a protocol.law.Parameter and read it from context.law()"
                        + " (docs/internals/extending.md, How to add a protocol parameter), or say in NOT_LAW why"
                        + " governance can do without it")
                .isSubsetOf(listed);
        assertThat(listed).as("NOT_LAW names constants that are gone").isSubsetOf(found);
    }

    /** What logs and messages say must not change when a class is renamed. The mappers compare names once, at the start. */
    @ArchTest
    static final ArchRule noClassNamesInWhatIsRecorded = noClasses()
            .that()
            .resideInAnyPackage(ROOT + "protocol..", ROOT + "codec..")
            .and()
            .doNotHaveFullyQualifiedName(ROOT + "codec.RecordMapper")
            .and()
            .haveNameNotMatching(ROOT.replace(".", "[.]") + "codec[.](Field|Value)Mapper([$].*)?")
            .should()
            .accessTargetWhere(methodsOf(
                    Class.class, Set.of("getName", "getSimpleName", "getTypeName", "getCanonicalName")::contains))
            .because("a state or command has a name of its own");

    @ArchTest
    static final ArchRule onlyTheInterpreterParsesCells = CellRules.ONE_INTERPRETER;

    @ArchTest
    static final ArchRule noCycles =
            slices().matching(ROOT + "(*)..").should().beFreeOfCycles().allowEmptyShould(true);

    @ArchTest
    static final ArchRule onlyPoliciesReadARoundsMode = ModeRules.MODE_READS;

    @ArchTest
    static final ArchRule onlyTheFactoryNamesAPolicyVariant = ModeRules.POLICY_VARIANTS;

    @ArchTest
    static final ArchRule onlyTheFeatureTableComparesRulesVersions = ModeRules.VERSION_READS;

    /** By the process that reports, and the one that it reports to. */
    private static final Map<String, String> REPORTS = Map.of(
            "account", "committee", // fees arrive at any time after a payout
            "task", "project", // a project creates a task and cannot await its end, which the clock or a signer brings
            "aggregator", "project", // the same, of a round's average
            "autoid", "dao", // a key ends long after an organisation asked to be told
            "proposal", "dao", // members vote for days
            "trial", "court"); // so do jurors

    /** Kinds use each other in one direction: the one that asks knows the one that answers. */
    @ArchTest
    static void protocolHasNoCycles(JavaClasses classes) {
        SliceRule rule = slices().matching(ROOT + "protocol.(*)..").should().beFreeOfCycles();
        for (Map.Entry<String, String> report : REPORTS.entrySet()) {
            rule = rule.ignoreDependency(
                    resideInAPackage(ROOT + "protocol." + report.getKey() + ".."),
                    resideInAPackage(ROOT + "protocol." + report.getValue() + ".."));
        }
        rule.because("whoever is asked answers by what it records: let the one who asks await that (Acts.ask,"
                        + " Rules.onDone) instead of naming it; a report long after belongs to REPORTS, with its"
                        + " reason")
                .check(classes);
    }
}
