package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.NoteTally;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.encode.ExampleSource;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.image.DepthSurvey;
import computer.autonet.ml.data.image.ImageDecoder;
import computer.autonet.ml.data.image.ImageFolder;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.image.Resampling;
import computer.autonet.ml.data.image.SampleRange;
import computer.autonet.ml.data.image.SplitFolders;
import computer.autonet.port.training.GreyImages;
import computer.autonet.support.ProgressMeter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Images from a folder, from IDX files or from a built-in set, before their size is chosen. */
sealed interface ImageCollection {
    /** The side to which photos are scaled unless all are smaller. */
    int DEFAULT_SIDE = 32;

    /** The training part of {@code path}, which is all of it unless it has a {@code train} folder or IDX files. */
    static ImageCollection training(Path path, boolean legacy) {
        return DataSets.isIdx(path)
                ? new Idx(path, DataSets.at(path).examples())
                : new Photos(ImageFolder.list(SplitFolders.of(path, legacy).training()));
    }

    /** The test part of {@code path}, if it has one. */
    static Optional<ImageCollection> test(Path path, boolean legacy) {
        if (DataSets.isIdx(path)) {
            return DataSets.at(path).test().map(images -> new Idx(path, images));
        }
        return SplitFolders.of(path, legacy).heldOut().stream()
                .map(ImageFolder::list)
                .filter(part -> part.images().stream()
                        .noneMatch(image -> part.classOf(image).isEmpty()))
                .findFirst()
                .map(Photos::new);
    }

    /** The test part of {@code path}, or else all of it. */
    static ImageCollection forTesting(Path path) {
        return test(path, false).orElseGet(() -> training(path, false));
    }

    /** The names of the classes; throws if an image has none. */
    Set<String> classes();

    DataKind kind();

    PixelGrid grid(Optional<Integer> side);

    /** The longest side of any image, or {@code limit} if that is less. */
    int longestSide(int limit);

    String summary();

    ExampleSource scaledTo(Preprocessing.ImageInput input, Consumer<String> notes);

    /** The values that images of more than 8 bits use, if a new model should be limited to them. */
    default Optional<SampleRange> range(Consumer<String> progress) {
        return Optional.empty();
    }

    /** Image files. */
    record Photos(ImageFolder folder) implements ImageCollection {
        @Override
        public DataKind kind() {
            return folder.images().stream().map(folder::classOf).allMatch(String::isEmpty)
                    ? DataKind.UNLABELLED_IMAGES
                    : DataKind.PHOTOS;
        }

        @Override
        public Set<String> classes() {
            Set<String> classes = new TreeSet<>();
            for (Path image : folder.images()) {
                if (folder.classOf(image).isEmpty()) {
                    throw DataException.malformed(
                            ScratchFolder.nameOf(image) + " is not in a class folder",
                            "give a folder with one subfolder of images per class; only --model jepa and conv-jepa train without classes");
                }
                classes.add(folder.classOf(image));
            }
            return classes;
        }

        @Override
        public PixelGrid grid(Optional<Integer> side) {
            int chosen = side.orElseGet(() -> longestSide(DEFAULT_SIDE));
            return new PixelGrid(3, chosen, chosen);
        }

        @Override
        public int longestSide(int limit) {
            int side = PixelGrid.MIN_TRAINING_SIDE;
            for (int i = 0; i < folder.images().size() && side < limit; i++) {
                side = Math.max(side, ImageDecoder.longerSide(folder.images().get(i)));
            }
            return Math.min(side, limit);
        }

        @Override
        public String summary() {
            return String.format(Locale.ROOT, "%,d images", folder.images().size())
                    + (folder.skipped().isEmpty()
                            ? ""
                            : " (other files left out: " + folder.skipped().size() + ")");
        }

        @Override
        public ExampleSource scaledTo(Preprocessing.ImageInput input, Consumer<String> notes) {
            return decoded(input, notes, (name, damage) -> BadRows.reject(notes, name, List.of(), damage));
        }

        /** Leaves out each image that cannot be decoded, unless {@code damaged} throws. */
        ExampleSource scaledTo(
                Preprocessing.ImageInput input, Consumer<String> notes, Consumer<DataException> damaged) {
            return decoded(input, notes, (name, damage) -> damaged.accept(damage));
        }

        private ExampleSource decoded(
                Preprocessing.ImageInput input, Consumer<String> notes, BiConsumer<String, DataException> damaged) {
            return new ExampleSource.Counted(folder.images().size(), sink -> {
                var losses = new NoteTally();
                folder.skipped()
                        .forEach(file -> losses.add(
                                "files that are not images of a known format are left out",
                                ScratchFolder.nameOf(file)));
                for (Path image : folder.images()) {
                    String name = ScratchFolder.nameOf(image);
                    byte[] pixels;
                    try {
                        pixels = ImageDecoder.decode(
                                image,
                                input.size(),
                                Optional.ofNullable(input.range()),
                                Optional.ofNullable(input.resampling()),
                                loss -> losses.add(loss, name));
                    } catch (DataException damage) {
                        damaged.accept(name, damage);
                        continue;
                    }
                    sink.accept(new RawExample(name, () -> name, folder.classOf(image), pixels));
                }
                losses.forEach(note -> notes.accept("note: " + note));
            });
        }

        @Override
        public Optional<SampleRange> range(Consumer<String> progress) {
            Optional<SampleRange> range;
            try (var meter = ProgressMeter.start("scanning", folder.images().size(), "images")) {
                range = DepthSurvey.range(folder.images(), () -> {
                    Cancellation.check();
                    meter.advance(1);
                });
            }
            range.ifPresent(
                    used -> progress.accept("note: the images have a depth of more than 8 bits; their values from "
                            + used.describe() + " are scaled to 256 levels"));
            return range;
        }
    }

    /** Grey images with numbered classes. */
    record Idx(Path path, GreyImages images) implements ImageCollection {
        @Override
        public DataKind kind() {
            return DataKind.IDX_IMAGES;
        }

        @Override
        public Set<String> classes() {
            return IntStream.range(0, images.count())
                    .mapToObj(i -> Integer.toString(images.label(i)))
                    .collect(Collectors.toSet());
        }

        @Override
        public PixelGrid grid(Optional<Integer> side) {
            return new PixelGrid(1, side.orElse(images.rows()), side.orElse(images.cols()));
        }

        @Override
        public int longestSide(int limit) {
            return Math.min(limit, Math.max(images.rows(), images.cols()));
        }

        @Override
        public String summary() {
            return String.format(Locale.ROOT, "%,d images", images.count());
        }

        @Override
        public ExampleSource scaledTo(Preprocessing.ImageInput input, Consumer<String> notes) {
            return new ExampleSource.Counted(
                    images.count(),
                    sink -> IntStream.range(0, images.count()).forEach(i -> {
                        String name = ScratchFolder.nameOf(path) + ":" + i;
                        sink.accept(
                                new RawExample(name, () -> name, Integer.toString(images.label(i)), pixels(i, input)));
                    }));
        }

        private byte[] pixels(int index, Preprocessing.ImageInput input) {
            float[] values = new float[images.rows() * images.cols()];
            images.copyImage(index, values, 0);
            IntFunction<int[]> rows = y -> {
                int[] row = new int[images.cols()];
                Arrays.setAll(row, x -> Math.round(values[y * row.length + x] * 255) * 0x010101);
                return row;
            };
            return input.resampling() == null
                    ? input.size().resize(images.rows(), images.cols(), rows)
                    : input.resampling()
                            .resize(
                                    input.size(),
                                    new Resampling.Axis(images.rows(), false),
                                    new Resampling.Axis(images.cols(), false),
                                    rows);
        }
    }
}
