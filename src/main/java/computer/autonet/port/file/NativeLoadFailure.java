package computer.autonet.port.file;

import computer.autonet.support.OperatingSystem;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a bundled native library did not load.
 *
 * @param cause the dynamic loader's message, or why the library could not be unpacked
 * @param remedy advice that fits this cause
 */
public record NativeLoadFailure(String cause, String remedy) {
    /** The newest glibc that a bundled library needs, which is the tokenizer's. */
    private static final String SUPPORTED = "Linux with glibc 2.34 or later, such as Debian 12, Ubuntu 22.04 or RHEL 9";

    private static final Pattern OLD_LIBRARY =
            Pattern.compile("version .((?:GLIBC|GLIBCXX|CXXABI|GCC)_[\\d.]+). not found");
    private static final Pattern MUSL = Pattern.compile("Error relocating|Error loading shared library");
    private static final Pattern MISSING_LIBRARY = Pattern.compile("([^\\s:]+): cannot open shared object file");
    private static final Pattern FOLDER = Pattern.compile(
            "failed to map segment|Operation not permitted|Permission denied|No space left|Read-only file system|Cannot unpack");

    /** @param folderRemedy the advice if the folder into which the library is unpacked is at fault */
    public static NativeLoadFailure of(Throwable failure, String folderRemedy) {
        return of(failure, folderRemedy, OperatingSystem.CURRENT);
    }

    static NativeLoadFailure of(Throwable failure, String folderRemedy, OperatingSystem system) {
        Throwable source = failure;
        while (!(source instanceof UnsatisfiedLinkError || source instanceof IOException)) {
            Throwable inner = source.getCause();
            if (inner == null) {
                break;
            }
            source = inner;
        }
        if (source instanceof IOException unpacking) {
            return new NativeLoadFailure(IoFailure.of(unpacking).cause(), folderRemedy);
        }
        String message = source.getMessage();
        String cause = message == null
                ? IoFailure.reason(source)
                : IoFailure.withoutJavaNames(message.lines().findFirst().orElse(""));
        return new NativeLoadFailure(
                cause,
                switch (system) {
                    case WINDOWS ->
                        "use Windows 10 or later on x86-64 with the Visual C++ Redistributable, and check that no security policy blocks the library";
                    case MACOS -> "use a Mac with Apple Silicon and a Java for it, or Linux";
                    case LINUX, OTHER -> remedy(cause, folderRemedy);
                });
    }

    private static String remedy(String cause, String folderRemedy) {
        if (FOLDER.matcher(cause).find()) {
            return folderRemedy;
        }
        Matcher old = OLD_LIBRARY.matcher(cause);
        if (old.find()) {
            return "the system's libraries are too old for " + old.group(1) + ": use " + SUPPORTED;
        }
        if (MUSL.matcher(cause).find()) {
            return "musl, as in Alpine, is not supported: use " + SUPPORTED;
        }
        Matcher missing = MISSING_LIBRARY.matcher(cause);
        if (missing.find() && !missing.group(1).contains("/")) {
            return "install the system package that provides " + missing.group(1);
        }
        return "use " + SUPPORTED + ", and there " + folderRemedy;
    }
}
