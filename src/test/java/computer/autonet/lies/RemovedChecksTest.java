package computer.autonet.lies;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.ReflectionSupport;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodNode;

/** Shows that the walk can fail: it runs on a copy of the program's classes in which one check always passes. */
@Tag("faults")
@Timeout(600)
class RemovedChecksTest {
    @ParameterizedTest
    @CsvSource({
        "terminal.profile.ProfilePins, first, mandate revoke, of another network",
        "client.Verification, requireClock, account transfer, now_millis",
        "client.RepeatableCommands, includes, account transfer, NONCE_USED",
        "codec.CertifiedAnswers, require, jury open, up to the STATE",
        "base.TableExcerpt, require, jury open, up to the PATH",
        "protocol.committee.ValidatorStakes, vouchFor, jury open, up to the CHECKPOINT",
        "cli.storage.FragmentCheck, require, blob pay, blobs.root",
        "cli.storage.AgreementOptions, requireBudget, blob pay, exorbitant price",
        "client.VerifiedCheckpoint, isRecent, blob put, replay",
        "engine.work.RoundProofs, confirmSeats, worker, log of task.* with mallory for carol",
        "client.ProvedFacts, confirmModel, worker, base crafted",
        "engine.work.training.BountySource, confirmBase, worker --data, task Opened.terms.attempt",
        "engine.work.RoundProofs, confirmTask, worker --data, Opened and the next phase",
        "engine.work.RoundProofs, confirmTask, worker --data, CommitsClosed and the next phase",
        "protocol.message.DataItem, signatureValid, GatewayLink, key in a Join",
        "client.CertifiedEntries, require, network invitations, log of account"
    })
    void withoutACheckItsLieWorks(
            String type, String method, String command, String lie, @TempDir Path intact, @TempDir Path weakened)
            throws Exception {
        assertThat(findings(command, lie, intact)).isEmpty();

        var loader = new WithoutCheck("computer.autonet." + type, method);
        Method copy = loader.loadClass(getClass().getName())
                .getDeclaredMethod("findings", String.class, String.class, Path.class);
        assertThat((String) ReflectionSupport.invokeMethod(copy, null, command, lie, weakened))
                .containsPattern(lie);
    }

    /** Tells lies only to the first step with this command, which is one of {@link OneLieTest}'s. */
    static String findings(String command, String lie, Path folder) throws IOException, InterruptedException {
        Story story = OneLieTest.stories()
                .flatMap(whole -> whole.upTo(command).stream())
                .findFirst()
                .orElseThrow();
        return String.join("\n", new Walk(folder, Integer.MAX_VALUE, lie).through(story));
    }

    /** Loads the project's classes anew, except the generated messages. The named method succeeds at once. */
    private static final class WithoutCheck extends ClassLoader {
        private final String type;
        private final String method;

        WithoutCheck(String type, String method) {
            super(WithoutCheck.class.getClassLoader());
            this.type = type;
            this.method = method;
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("computer.autonet.") || name.startsWith("computer.autonet.v1.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code = name.equals(type) ? weakened(in.readAllBytes()) : in.readAllBytes();
                return defineClass(name, code, 0, code.length, WithoutCheck.class.getProtectionDomain());
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        private byte[] weakened(byte[] code) {
            var parsed = new ClassNode();
            new ClassReader(code).accept(parsed, ClassReader.SKIP_DEBUG);
            MethodNode check = parsed.methods.stream()
                    .filter(each -> each.name.equals(method))
                    .findFirst()
                    .orElseThrow();
            check.tryCatchBlocks.clear();
            check.instructions = new InsnList();
            if (check.desc.endsWith("String;")) {
                // The pin is whatever value is shown.
                check.visitVarInsn(Opcodes.ALOAD, 2);
                check.visitInsn(Opcodes.ARETURN);
            } else if (check.desc.endsWith("CompletionStage;")) {
                String future = "java/util/concurrent/CompletableFuture";
                check.visitInsn(Opcodes.ACONST_NULL);
                check.visitMethodInsn(
                        Opcodes.INVOKESTATIC, future, "completedFuture", "(Ljava/lang/Object;)L" + future + ";", false);
                check.visitInsn(Opcodes.ARETURN);
            } else {
                check.visitInsn(Opcodes.ICONST_1);
                check.visitInsn(check.desc.endsWith("Z") ? Opcodes.IRETURN : Opcodes.RETURN);
            }
            var written = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            parsed.accept(written);
            return written.toByteArray();
        }
    }
}
