package computer.autonet.adapter.wasm;

import java.util.function.ToIntFunction;

/**
 * Rewrites one function. Before each run of instructions without a jump the gas for all of them is taken, from a local variable
 * that is exchanged with the global one around calls: an access to that costs a lot more. The body becomes a block, so that a
 * return comes by the end, where the depth is set back.
 */
final class FunctionMeter {
    /** Java's stack holds as many frames of this size as {@link #MOST_DEPTH} allows. */
    private static final int LOCALS_PER_FRAME = 8;

    private static final int MOST_LOCALS = 4_096;

    /** Frames of functions that may be open, by {@link #LOCALS_PER_FRAME}. */
    static final int MOST_DEPTH = 16_384;

    private static final int NAN_GAS = 2;
    private static final int BULK_GAS = 4;
    private static final int GROW_GAS = 16;

    /** Places of what {@link Meter} adds to a module. */
    record Added(int gas, int depth, int bulk, int grow, int toF32, int toF64) {}

    private final ModuleReader in;
    private final Added added;
    private final Metering metering;
    private final ToIntFunction<byte[]> typeOfBlock;
    private final ModuleWriter out = new ModuleWriter();

    /** Instructions whose gas is not taken yet, and what that is. */
    private final ModuleWriter run = new ModuleWriter();

    private long cost;
    private int gasLocal;
    private int f32Local;
    private int f64Local;

    /** @param typeOfBlock finds or adds the type of a block that leaves several results */
    FunctionMeter(ModuleReader in, Added added, Metering metering, ToIntFunction<byte[]> typeOfBlock) {
        this.in = in;
        this.added = added;
        this.metering = metering;
        this.typeOfBlock = typeOfBlock;
    }

    /**
     * Reads a body with its locals.
     *
     * @param results types of what it leaves
     */
    byte[] rewrite(int parameters, byte[] results, int end) throws UnusableModule {
        int locals = locals(parameters);
        int frame = 1 + locals / LOCALS_PER_FRAME;
        out.instruction(Opcode.GLOBAL_GET, added.gas()).instruction(Opcode.LOCAL_SET, gasLocal);
        deepen(frame, Opcode.I32_ADD);
        out.instruction(Opcode.GLOBAL_GET, added.depth())
                .octets(Opcode.I32_CONST)
                .signed(MOST_DEPTH)
                .octets(Opcode.I32_GT_S, Opcode.IF, Opcode.NO_RESULT, Opcode.UNREACHABLE, Opcode.END);
        out.octets(Opcode.BLOCK);
        if (results.length == 0) {
            out.octets(Opcode.NO_RESULT);
        } else if (results.length == 1) {
            out.octets(Byte.toUnsignedInt(results[0]));
        } else {
            out.signed(typeOfBlock.applyAsInt(results));
        }
        cost = 1L + frame;
        body();
        if (in.at() != end) {
            throw ModuleReader.broken("a function is longer than it says");
        }
        out.octets(Opcode.END);
        deepen(frame, Opcode.I32_SUB);
        out.instruction(Opcode.LOCAL_GET, gasLocal).instruction(Opcode.GLOBAL_SET, added.gas());
        return out.octets(Opcode.END).toBytes();
    }

    private int locals(int parameters) throws UnusableModule {
        int groups = in.count();
        int declared = in.at();
        long locals = parameters;
        for (int i = 0; i < groups; i++) {
            locals += Integer.toUnsignedLong(in.number());
            in.type();
            if (locals > MOST_LOCALS) {
                throw new UnusableModule(
                        "a function has more than " + MOST_LOCALS + " local variables", "split it, or optimise less");
            }
        }
        gasLocal = (int) locals;
        f32Local = gasLocal + 1;
        f64Local = gasLocal + 2;
        out.number(groups + 3L)
                .bytes(in.between(declared, in.at()))
                .octets(1, Opcode.I64, 1, Opcode.F32, 1, Opcode.F64);
        return (int) locals;
    }

    private void deepen(int frame, int by) {
        out.instruction(Opcode.GLOBAL_GET, added.depth())
                .octets(Opcode.I32_CONST)
                .signed(frame)
                .octets(by)
                .instruction(Opcode.GLOBAL_SET, added.depth());
    }

    private void body() throws UnusableModule {
        int depth = 0;
        boolean dead = false;
        while (true) {
            int start = in.at();
            int opcode = in.octet();
            int second = skipOperands(opcode);
            byte[] instruction = in.between(start, in.at());
            if (metering != Metering.LEGACY_PROGRAM) {
                requireOwnIndices(new ModuleReader(instruction), depth);
            }
            cost += Opcode.gas(opcode);
            if (opcode == Opcode.END && depth == 0) {
                charge(dead);
                return;
            }
            write(opcode, second, instruction, depth);
            if (opcode == Opcode.BLOCK || opcode == Opcode.LOOP || opcode == Opcode.IF) {
                depth++;
            } else if (opcode == Opcode.END) {
                depth--;
            }
            boolean leaves = opcode == Opcode.BR
                    || opcode == Opcode.BR_TABLE
                    || opcode == Opcode.RETURN
                    || opcode == Opcode.UNREACHABLE;
            boolean label =
                    opcode == Opcode.LOOP || opcode == Opcode.IF || opcode == Opcode.ELSE || opcode == Opcode.END;
            if (leaves || label || opcode == Opcode.BR_IF) {
                charge(dead);
                dead = leaves || dead && !label;
            }
        }
    }

    /** Only the rewritten module is validated, and it also has the meter's variables and one more label. */
    private void requireOwnIndices(ModuleReader instruction, int depth) throws UnusableModule {
        switch (instruction.octet()) {
            case Opcode.LOCAL_GET, Opcode.LOCAL_SET, Opcode.LOCAL_TEE -> requireBelow(instruction.number(), gasLocal);
            case Opcode.GLOBAL_GET, Opcode.GLOBAL_SET -> requireBelow(instruction.number(), added.gas());
            case Opcode.BR, Opcode.BR_IF -> requireBelow(instruction.number(), depth + 1);
            case Opcode.BR_TABLE -> {
                for (int labels = instruction.count(); labels >= 0; labels--) {
                    requireBelow(instruction.number(), depth + 1);
                }
            }
            default -> {}
        }
    }

    private static void requireBelow(int index, int count) throws UnusableModule {
        if (index < 0 || index >= count) {
            throw ModuleReader.broken("a function uses a variable or label that it does not have");
        }
    }

    /** Takes the gas of a run before it, unless nobody comes there. */
    private void charge(boolean dead) {
        if (cost > 0 && !dead) {
            out.instruction(Opcode.LOCAL_GET, gasLocal)
                    .octets(Opcode.I64_CONST)
                    .signed(cost)
                    .octets(Opcode.I64_SUB)
                    .instruction(Opcode.LOCAL_TEE, gasLocal)
                    .octets(Opcode.I64_CONST, 0, Opcode.I64_LT_S, Opcode.IF, Opcode.NO_RESULT)
                    .instruction(Opcode.LOCAL_GET, gasLocal)
                    .instruction(Opcode.GLOBAL_SET, added.gas())
                    .octets(Opcode.UNREACHABLE, Opcode.END);
        }
        out.bytes(run.toBytes());
        run.clear();
        cost = 0;
    }

    private void write(int opcode, int second, byte[] instruction, int depth) {
        if (opcode == Opcode.CALL || opcode == Opcode.CALL_INDIRECT) {
            exchanged(() -> run.bytes(instruction));
        } else if (opcode == Opcode.RETURN) {
            run.instruction(Opcode.BR, depth);
        } else if (opcode == Opcode.F32_ABS || opcode == Opcode.F32_NEG) {
            // Java's own abs and neg are free to change a float that is no number.
            run.octets(Opcode.I32_REINTERPRET, Opcode.I32_CONST)
                    .signed(opcode == Opcode.F32_ABS ? Integer.MAX_VALUE : Integer.MIN_VALUE)
                    .octets(opcode == Opcode.F32_ABS ? Opcode.I32_AND : Opcode.I32_XOR, Opcode.F32_REINTERPRET);
        } else if (opcode == Opcode.F64_ABS || opcode == Opcode.F64_NEG) {
            run.octets(Opcode.I64_REINTERPRET, Opcode.I64_CONST)
                    .signed(opcode == Opcode.F64_ABS ? Long.MAX_VALUE : Long.MIN_VALUE)
                    .octets(opcode == Opcode.F64_ABS ? Opcode.I64_AND : Opcode.I64_XOR, Opcode.F64_REINTERPRET);
        } else if (opcode == Opcode.F32_COPYSIGN) {
            // Chicory 1.7.5 takes two numbers for others, and Java's own is free where the sign is of no number.
            copySign(
                    f32Local,
                    Opcode.I32_REINTERPRET,
                    Opcode.I32_CONST,
                    Integer.MIN_VALUE,
                    Opcode.I32_AND,
                    Opcode.I32_OR);
            run.octets(Opcode.F32_REINTERPRET);
        } else if (opcode == Opcode.F64_COPYSIGN) {
            copySign(f64Local, Opcode.I64_REINTERPRET, Opcode.I64_CONST, Long.MIN_VALUE, Opcode.I64_AND, Opcode.I64_OR);
            run.octets(Opcode.F64_REINTERPRET);
        } else if (opcode == Opcode.F32_CONVERT_I64_U || opcode == Opcode.F64_CONVERT_I64_U) {
            run.instruction(Opcode.CALL, opcode == Opcode.F32_CONVERT_I64_U ? added.toF32() : added.toF64());
        } else {
            if (opcode == Opcode.MEMORY_GROW) {
                exchanged(() -> run.instruction(Opcode.CALL, added.grow()));
                cost += GROW_GAS;
            } else if (opcode == Opcode.BULK && (second == Opcode.DATA_DROP || second == Opcode.ELEM_DROP)) {
                // What is dropped would be back in a machine that goes on from an image.
                return;
            } else if (opcode == Opcode.BULK && second >= Opcode.MEMORY_INIT && second != Opcode.TABLE_SIZE) {
                // Table elements are written one by one, so an environment pays for each as for a page of memory.
                boolean perElement = metering == Metering.ENVIRONMENT && second >= Opcode.TABLE_INIT;
                exchanged(() -> run.instruction(Opcode.CALL, perElement ? added.grow() : added.bulk()));
                cost += BULK_GAS;
            }
            run.bytes(instruction);
        }
        if (Opcode.givesF32(opcode)) {
            oneNan(f32Local, Opcode.F32_EQ, Opcode.F32_CONST, 0x00, 0x00, 0xc0, 0x7f);
        } else if (Opcode.givesF64(opcode)) {
            oneNan(f64Local, Opcode.F64_EQ, Opcode.F64_CONST, 0, 0, 0, 0, 0, 0, 0xf8, 0x7f);
        }
    }

    /** Leaves the bits of one float with the sign of another, which is on top of it. */
    private void copySign(int local, int bits, int constant, long sign, int and, int or) {
        run.instruction(Opcode.LOCAL_SET, local)
                .octets(bits, constant)
                .signed(~sign)
                .octets(and)
                .instruction(Opcode.LOCAL_GET, local)
                .octets(bits, constant)
                .signed(sign)
                .octets(and, or);
    }

    /** What is called takes from the global gas. */
    private void exchanged(Runnable call) {
        run.instruction(Opcode.LOCAL_GET, gasLocal).instruction(Opcode.GLOBAL_SET, added.gas());
        call.run();
        run.instruction(Opcode.GLOBAL_GET, added.gas()).instruction(Opcode.LOCAL_SET, gasLocal);
    }

    /** A float that does not equal itself is replaced by the one that all machines agree on. */
    private void oneNan(int local, int equal, int... constant) {
        run.instruction(Opcode.LOCAL_TEE, local)
                .octets(constant)
                .instruction(Opcode.LOCAL_GET, local)
                .instruction(Opcode.LOCAL_GET, local)
                .octets(equal, Opcode.SELECT);
        cost += NAN_GAS;
    }

    /** Goes past what follows an instruction's number; the second number of those that have one. */
    private int skipOperands(int opcode) throws UnusableModule {
        if (opcode >= Opcode.FIRST_LOAD && opcode <= Opcode.LAST_STORE) {
            if (in.number() > 3) {
                throw ModuleReader.broken("an access to memory is aligned to more than 8 bytes");
            }
            in.skipNumber();
            return 0;
        }
        if (opcode >= Opcode.FIRST_NUMERIC && opcode <= Opcode.LAST_NUMERIC) {
            return 0;
        }
        switch (opcode) {
            case Opcode.UNREACHABLE,
                    Opcode.NOP,
                    Opcode.ELSE,
                    Opcode.END,
                    Opcode.RETURN,
                    Opcode.DROP,
                    Opcode.SELECT,
                    Opcode.REF_IS_NULL -> {}
            case Opcode.BLOCK, Opcode.LOOP, Opcode.IF -> skipTypeOfBlock();
            case Opcode.REF_NULL -> skipTypeOfReference();
            case Opcode.BR,
                    Opcode.BR_IF,
                    Opcode.CALL,
                    Opcode.LOCAL_GET,
                    Opcode.LOCAL_SET,
                    Opcode.LOCAL_TEE,
                    Opcode.GLOBAL_GET,
                    Opcode.GLOBAL_SET,
                    Opcode.TABLE_GET,
                    Opcode.TABLE_SET,
                    Opcode.I32_CONST,
                    Opcode.REF_FUNC -> in.skipNumber();
            case Opcode.BR_TABLE -> {
                for (int labels = in.count(); labels >= 0; labels--) {
                    in.skipNumber();
                }
            }
            case Opcode.CALL_INDIRECT -> {
                in.skipNumber();
                in.skipNumber();
            }
            case Opcode.SELECT_TYPED -> in.types();
            case Opcode.MEMORY_SIZE, Opcode.MEMORY_GROW -> in.skip(1);
            case Opcode.I64_CONST -> in.skipNumber(ModuleReader.MOST_BYTES_OF_64_BITS);
            case Opcode.F32_CONST -> in.skip(Float.BYTES);
            case Opcode.F64_CONST -> in.skip(Double.BYTES);
            case Opcode.BULK -> {
                return skipBulkOperands();
            }
            default -> throw unknown(Integer.toHexString(opcode));
        }
        return 0;
    }

    /** Nothing, the type of a value, or the number of a type. */
    private void skipTypeOfBlock() throws UnusableModule {
        int from = in.at();
        int first = in.octet();
        in.goTo(from);
        if (first <= Opcode.NO_RESULT || first > Opcode.I32) {
            in.skipNumber();
        } else {
            in.type();
        }
    }

    private void skipTypeOfReference() throws UnusableModule {
        int type = in.octet();
        if (!Opcode.isReference(type)) {
            throw unknown("d0 " + Integer.toHexString(type));
        }
    }

    private int skipBulkOperands() throws UnusableModule {
        int second = in.number();
        if (second < 0 || second > Opcode.TABLE_FILL || second == Opcode.TABLE_GROW) {
            throw unknown("fc " + Integer.toUnsignedString(second));
        }
        if (second >= Opcode.MEMORY_INIT) {
            in.skipNumber();
        }
        if (second == Opcode.MEMORY_INIT
                || second == Opcode.MEMORY_COPY
                || second == Opcode.TABLE_INIT
                || second == Opcode.TABLE_COPY) {
            in.skipNumber();
        }
        return second;
    }

    private static UnusableModule unknown(String opcode) {
        return new UnusableModule(
                "the module has the instruction 0x" + opcode,
                "build for WebAssembly 1.0 with bulk memory: without threads, vectors, exceptions and tail calls");
    }
}
