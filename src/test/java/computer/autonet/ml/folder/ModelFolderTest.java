package computer.autonet.ml.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelFolderTest {
    @TempDir
    Path temp;

    private static SavedModel train(String label) {
        return LocalModels.train(LocalModels.PENGUINS, ReadOptions.labelled(label), Optional.empty());
    }

    private static ModelCard card(Optional<String> html, Optional<String> base) {
        return new ModelCard(
                "", List.of(), Map.of(), List.of(), "", List.of(), "", List.of(), html, List.of(), base, Map.of());
    }

    @Test
    void aReportIsReplacedWithItsModelUnlessTheUserWroteIt() throws IOException {
        SavedModel model = train("species");
        Function<String, ModelCard> card = html -> card(Optional.of(html), Optional.empty());
        Path report = temp.resolve("report.html");

        ModelFolder.write(temp, model, card.apply("first"));
        ModelFolder.write(temp, model, card.apply("second"));
        assertThat(report).content().endsWith("second");

        ModelFolder.write(temp, model, LocalModels.CARD);
        assertThat(report).doesNotExist();

        Files.writeString(report, "mine");
        ModelFolder.write(temp, model, card.apply("third"));
        assertThat(report).hasContent("mine");
        assertThat(ModelFolder.report(temp)).isEmpty();
    }

    @Test
    void data12ANewModelReplacesAnOldOneAndKeepsOtherFiles() throws IOException {
        Path folder = temp.resolve("deep/model");
        ModelFolder.write(folder, train("body_mass_g"), LocalModels.CARD);
        Files.writeString(folder.resolve("notes.txt"), "mine");
        var ownerOnly = PosixFilePermissions.fromString("rw-------");
        Path weights = Files.setPosixFilePermissions(folder.resolve("model.safetensors"), ownerOnly);
        SavedModel model = train("species");
        ModelFolder.write(folder, model, LocalModels.CARD);
        assertThat(Files.getPosixFilePermissions(weights)).isEqualTo(ownerOnly);
        assertThat(ModelFolder.read(folder).id()).isEqualTo(model.id());
        assertThat(ModelFolder.read(folder).manifest()).isEqualTo(model.manifest());
        assertThat(temp.resolve("deep").toFile().list()).containsExactlyInAnyOrder("model", "model-replaced-1");
        assertThat(Files.getPosixFilePermissions(temp.resolve("deep/model-replaced-1/model.safetensors")))
                .isEqualTo(ownerOnly);
        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder(
                        "README.md",
                        "config.json",
                        "model.onnx",
                        ColumnsOnnx.FILE,
                        "model.safetensors",
                        "notes.txt",
                        ModelStatement.FILE);
        assertThat(folder.resolve("README.md"))
                .content()
                .contains("round 1: 50.0%", "bob  solver  3 ATN", "seed: 1", "autonet verify export")
                .doesNotContain("\n# <b>");
    }

    @Test
    void data12AReplacementThatStopsAtAnyFileLeavesAWholeModel() throws IOException {
        Path folder = temp.resolve("model");
        SavedModel old = train("body_mass_g");
        SavedModel model = train("species");
        ModelFolder.write(folder, old, LocalModels.CARD);
        String[] names = {
            "README.md", "config.json", ColumnsOnnx.FILE, "model.onnx", "model.safetensors", ModelStatement.FILE
        };
        for (String name : names) {
            // A folder in the file's place makes its rename fail.
            Files.delete(folder.resolve(name));
            Path obstacle = Files.createDirectory(folder.resolve(name));
            Path draft = folder.resolve("draft");
            ModelFolder.write(draft, model, LocalModels.CARD);
            var update = new FolderUpdate(folder);
            update.commit(draft);
            assertThatThrownBy(update::finish).isInstanceOf(IOException.class);
            assertThat(ModelFolder.read(folder).id()).as(name).isEqualTo(model.id());

            Files.delete(obstacle);
            ModelFolder.write(folder, old, LocalModels.CARD);
            assertThat(ModelFolder.read(folder).id()).isEqualTo(old.id());
            assertThat(folder.toFile().list()).containsExactlyInAnyOrder(names);
        }
    }

    @Test
    void aTableModelNamesItsTaskAndItsRawColumns() {
        ModelFolder.write(temp, train("body_mass_g"), LocalModels.CARD);

        assertThat(temp.resolve("README.md"))
                .content()
                .startsWith("---\nlibrary_name: autonet\npipeline_tag: tabular-regression\n")
                .contains("bill_depth_mm: double", "island: string");
        assertThat(temp.resolve(ColumnsOnnx.FILE))
                .content(StandardCharsets.ISO_8859_1)
                .contains("bill_depth_mm", "Torgersen");
    }

    @Test
    void prov02ATextModelNamesTheColumnThatOnnxCannotTakeAndSurvivesAWindowsCheckout() throws IOException {
        Path data = Files.writeString(temp.resolve("rows.csv"), "text,stars,y\n" + "good,5,a\nbad,1,b\n".repeat(10));
        Path folder = temp.resolve("model");
        SavedModel model = LocalModels.textAndColumns(data, LocalModels.tinyEncoder(temp.resolve("encoder")));
        ModelFolder.write(folder, model, card(Optional.empty(), Optional.of("acme/tiny")));
        Path tokenizer = folder.resolve("tokenizer.json");
        Files.writeString(tokenizer, Files.readString(tokenizer).replace("\n", "\r\n"));

        assertThat(folder.resolve(ColumnsOnnx.FILE)).doesNotExist();
        assertThat(folder.resolve("README.md"))
                .content()
                .contains("text-classification\nbase_model: \"acme/tiny\"\n", "cannot take the text in 'text'");
        assertThat(RecordedFolder.open(folder).model().id()).isEqualTo(model.id());
    }

    @Test
    void data12AnUpdateKeepsOtherFilesOfASubfolder() throws IOException {
        Path base = Files.createDirectory(temp.resolve("base"));
        Files.writeString(base.resolve("weights"), "old");
        Files.writeString(base.resolve("notes"), "mine");
        Files.writeString(Files.createDirectories(temp.resolve("draft/base")).resolve("weights"), "new");
        var update = new FolderUpdate(temp);
        update.commit(temp.resolve("draft"));
        assertThat(update.locate("base/weights")).hasContent("new");
        update.finish();
        assertThat(base.resolve("weights")).hasContent("new");
        assertThat(base.resolve("notes")).hasContent("mine");
    }

    @Test
    void data12ChangedLabelsOrWeightsAreNoticedButLineEndsAreNot() throws IOException {
        SavedModel model = train("species");
        ModelFolder.write(temp, model, LocalModels.CARD);
        Path config = temp.resolve("config.json");
        String json = Files.readString(config);
        Files.writeString(config, json.replace("Gentoo", "Emperor"));
        assertThatThrownBy(() -> ModelFolder.read(temp)).hasMessageContaining("config.json was changed");
        Files.writeString(config, "\uFEFF" + json.replace("\n", "\r\n"));
        assertThat(ModelFolder.read(temp).id()).isEqualTo(model.id());
        Path weights = temp.resolve("model.safetensors");
        byte[] bytes = Files.readAllBytes(weights);
        bytes[bytes.length - 4] ^= 1;
        Files.write(weights, bytes);
        assertThatThrownBy(() -> ModelFolder.read(temp)).hasMessageContaining("model.safetensors was changed");
        Files.write(weights, Arrays.copyOf(bytes, 100));
        assertThatThrownBy(() -> ModelFolder.read(temp)).hasMessageContaining("model.safetensors is damaged");
    }

    @Test
    void data12FilesThatAreNotAModelsAreNeverReplaced() throws IOException {
        Path readme = Files.writeString(temp.resolve("README.md"), "mine");
        assertThatThrownBy(() -> ModelFolder.requireWritable(temp)).hasMessageContaining("README.md would be replaced");
        assertThatThrownBy(() -> ModelFolder.requireWritable(readme.resolve("model")))
                .hasMessageContaining("is not a folder");
        assertThatThrownBy(() -> ModelFolder.read(temp)).hasMessageStartingWith("MODEL_NOT_FOUND");
        ModelFolder.requireWritable(temp.resolve("new/model"));
        assertThat(temp.toFile().list()).containsExactly("README.md");
    }
}
