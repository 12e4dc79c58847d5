package computer.autonet.ml.grammar;

/** A pattern that cannot be compiled. The message continues a sentence whose subject is the pattern. */
final class PatternException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PatternException(String problem) {
        super(problem);
    }

    static PatternException tooComplex() {
        return new PatternException(
                "is too complex, alone or with the patterns before it; simplify it, or limit the length with 'maxLength'");
    }
}
