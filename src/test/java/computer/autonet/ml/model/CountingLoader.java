package computer.autonet.ml.model;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Loads a second copy of Autonet whose CPU clock counts the branches that {@code ml} executes on the scalar kernels. Every loop has
 * a branch, so the count includes any family's work, and does not depend on the machine's speed or load.
 */
final class CountingLoader extends ClassLoader {
    private static final String MACHINE = Type.getInternalName(Machine.class);

    /** Static methods whose calls go to {@link Machine}. */
    private static final Set<String> REPLACED = Set.of(
            "computer/autonet/ml/training/TracedTraining.threadClock()",
            "computer/autonet/ml/model/FeatureCache.maxBytes()",
            "computer/autonet/ml/tensor/kernel/CpuFeatures.hasC2()",
            "java/lang/System.getenv()");

    /** The machine that the loaded copy sees. One thread computes at a time. */
    public static final class Machine {
        static long nanos;
        static long nanosPerBranch;
        static long cacheBytes;

        private Machine() {}

        public static void branch() {
            nanos += nanosPerBranch;
        }

        public static LongSupplier threadClock() {
            return () -> nanos;
        }

        public static long maxBytes() {
            return cacheBytes;
        }

        public static boolean hasC2() {
            return false;
        }

        public static Map<String, String> getenv() {
            return Map.of("AUTONET_KERNELS", "java");
        }
    }

    CountingLoader() {
        super(CountingLoader.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("computer.autonet.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] code = name.startsWith("computer.autonet.ml.") ? instrument(file) : file.readAllBytes();
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static byte[] instrument(InputStream file) throws IOException {
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        var visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
                return new CountedMethod(super.visitMethod(access, name, type, signature, thrown));
            }
        };
        new ClassReader(file).accept(visitor, 0);
        return writer.toByteArray();
    }

    private static final class CountedMethod extends MethodVisitor {
        CountedMethod(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            if (opcode != Opcodes.GOTO) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, MACHINE, "branch", "()V", false);
            }
            super.visitJumpInsn(opcode, target);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
            String call = owner + "." + name + type.substring(0, type.indexOf(')') + 1);
            if (call.equals("java/util/SplittableRandom.<init>()")) {
                // Seeds the timed examples.
                super.visitInsn(Opcodes.LCONST_0);
                super.visitMethodInsn(opcode, owner, name, "(J)V", false);
            } else {
                super.visitMethodInsn(opcode, REPLACED.contains(call) ? MACHINE : owner, name, type, isInterface);
            }
        }
    }
}
