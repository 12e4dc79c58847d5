package computer.autonet.ml.data.document;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.PartFiles;
import computer.autonet.port.file.PathNames;
import computer.autonet.support.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The Markdown and text files that an input stands for (BATCH-20). */
public final class Documents {
    /** A document is held in memory. */
    private static final int MAX_BYTES = 32 << 20;

    private static final String COMPRESSED = "(\\.(gz|bz2|xz|zst))?";
    private static final Pattern MARKDOWN = Pattern.compile("(?is).*\\.(md|markdown|mdx)" + COMPRESSED);
    private static final Pattern PLAIN_TEXT = Pattern.compile("(?is).*\\.(txt|text|rst|adoc)" + COMPRESSED);
    private static final Pattern HIDDEN = Pattern.compile("(?s)\\..*|node_modules|__MACOSX");

    /** {@code name} is its path within the folder, or the name of a single file. */
    public record Document(String name, DataFile file) {
        /** Without a byte order mark, and with its own line ends. */
        public String read() {
            byte[] content;
            try (InputStream in = file.open()) {
                content = in.readNBytes(MAX_BYTES + 1);
            } catch (IOException e) {
                throw DataException.unreadable(file.name(), e);
            }
            if (content.length > MAX_BYTES) {
                throw DataLimits.exceeded(file.name(), MAX_BYTES, "bytes", "divide it into several files");
            }
            Charset charset = TextEncoding.of(content, file.options().encoding());
            String text = TextEncoding.decode(
                    content, charset, line -> notText(line, "the encoding is not valid " + charset));
            int nul = text.indexOf(0);
            if (nul >= 0) {
                throw notText(1L + TextSplitter.lineEnds(text, 0, nul), "the text contains a NUL byte");
            }
            return text;
        }

        private DataException notText(long line, String problem) {
            return DataException.malformed(
                    file.name() + ", line " + line + ": " + problem,
                    "save the file as UTF-8 text, or name the encoding with --encoding");
        }

        public Outline outline(String text) {
            return isMarkdown(name) ? Outline.ofMarkdown(text) : Outline.ofPlainText(text);
        }
    }

    private Documents() {}

    public static boolean isMarkdown(String name) {
        return MARKDOWN.matcher(name).matches();
    }

    private static boolean isDocument(String name) {
        return isMarkdown(name) || PLAIN_TEXT.matcher(name).matches();
    }

    /**
     * The documents in their order, or empty if the input is a table or a file of lines.
     *
     * @param split whether a single text file is a document
     * @param out the job's result, which may lie in the folder
     */
    public static Optional<List<Document>> in(DataFile input, boolean split, Optional<Path> out) {
        if (!input.isFolder()) {
            boolean document = split ? isDocument(input.name()) : isMarkdown(input.name());
            return Optional.of(input)
                    .filter(any -> document)
                    .map(file -> List.of(new Document(String.valueOf(file.path().getFileName()), file)));
        }
        try {
            var folder = new Listing(input.path().toRealPath());
            Files.walkFileTree(folder.root, folder);
            return folder.documents(input, out.isPresent() ? folder.nameOf(out.get()) : Optional.empty());
        } catch (IOException e) {
            throw DataException.unreadable(input.name(), e);
        }
    }

    /** The visible entries of a folder. Links are not followed, so that a purchase sends nothing from outside it. */
    private static final class Listing extends SimpleFileVisitor<Path> {
        private final Path root;
        private final List<Path> files = new ArrayList<>();
        private final List<Path> links = new ArrayList<>();

        Listing(Path root) {
            this.root = root;
        }

        private static boolean isHidden(Path entry) {
            return HIDDEN.matcher(String.valueOf(entry.getFileName())).matches();
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return !folder.equals(root) && isHidden(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            Cancellation.check();
            if (!isHidden(file) && !attributes.isOther()) {
                (attributes.isSymbolicLink() ? links : files).add(root.relativize(file));
            }
            if (files.size() + links.size() > DataLimits.MAX_FILES) {
                throw DataLimits.exceeded(root, DataLimits.MAX_FILES, "files", "name a part of it");
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) {
            if (file.equals(root) || !isHidden(file)) {
                throw DataException.unreadable(file.toString(), failure);
            }
            return FileVisitResult.CONTINUE;
        }

        /** The name that a file has or will have here, unless it is hidden or elsewhere. */
        Optional<String> nameOf(Path file) throws IOException {
            Path parent = file.toAbsolutePath().resolveSibling("");
            if (!file.getFileSystem().equals(root.getFileSystem()) || !Files.isDirectory(parent)) {
                return Optional.empty();
            }
            return Optional.of(parent.toRealPath().resolve(String.valueOf(file.getFileName())))
                    .filter(real -> real.startsWith(root))
                    .map(real -> PathNames.portable(root.relativize(real)))
                    .filter(HIDDEN.asMatchPredicate().negate());
        }

        Optional<List<Document>> documents(DataFile folder, Optional<String> out) {
            List<Path> found = sorted(files, Documents::isDocument);
            List<Path> linked = sorted(links, name -> isDocument(name) || Files.isDirectory(root.resolve(name)));
            List<Path> others = sorted(
                    files,
                    name -> !isDocument(name) && !out.equals(Optional.of(name.replaceFirst("\\.receipts$", ""))));
            if ((found.isEmpty() && sorted(links, Documents::isDocument).isEmpty())
                    || (found.stream().allMatch(PartFiles::isAuxiliary)
                            && others.size() + links.size() > 0
                            && PartFiles.holdsTables(root))) {
                return Optional.empty();
            }
            if (out.filter(Documents::isDocument).isPresent()) {
                throw new DataException(
                        DataException.Reason.OPTIONS_INVALID,
                        out.get() + " would be one of the documents in " + folder.name(),
                        "give --out a name that ends in .parquet, .jsonl or .csv");
            }
            if (!linked.isEmpty()) {
                folder.warn("symbolic links are not followed: " + list(linked)
                        + "; copy what they point to, as cp -RL does");
            }
            if (!others.isEmpty()) {
                folder.note("only Markdown and text files are read, and not " + list(others));
            }
            return Optional.of(
                    found.stream().map(file -> document(folder, file)).toList());
        }

        private Document document(DataFile folder, Path file) {
            String name = PathNames.portable(file);
            return new Document(name, folder.at(root.resolve(file), folder.name() + "/" + name));
        }

        private static List<Path> sorted(List<Path> entries, Predicate<String> wanted) {
            return entries.stream()
                    .filter(entry -> wanted.test(PathNames.portable(entry)))
                    .sorted(PathNames::compare)
                    .toList();
        }

        private static String list(List<Path> entries) {
            return Cells.list(entries.stream().map(PathNames::portable).toList());
        }
    }
}
