package computer.autonet.app.bench;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.port.training.Trainer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * A family's default model for a data set, imported as {@code train} does, on which recipes are compared.
 *
 * @param scored the data set's test examples, or its validation examples if it has none
 */
record RecipeComparison(ModelFamily family, LocalRounds driver, EncodedExamples scored, long seed) {
    static RecipeComparison of(
            String familyName, Path path, ReadOptions options, Optional<Path> pretrained, long seed) {
        try (var importer = new DataImporter(options, note -> {})) {
            ImportedData data =
                    importer.split(importer.analyze(path, pretrained::orElseThrow), Optional.empty(), seed, 1);
            ModelFamily family = ModelFamily.named(familyName);
            ModelFamily.Design design = family.design(
                    new ModelFamily.Request(Map.of(), data.validation(), data.trainingCount(), pretrained, 0));
            var driver = new LocalRounds(
                    design.manifest(),
                    family.open(design.manifest(), design.frozen(), 1),
                    data.shards().get(0),
                    data.validation());
            return new RecipeComparison(
                    family,
                    driver,
                    data.test().isEmpty() ? data.validation() : data.test().get(0),
                    seed);
        }
    }

    Hyperparameters plain(int solvers) {
        return family.defaults(driver.manifest(), driver.training().count(), solvers);
    }

    Hyperparameters scaled(int solvers) {
        return family.scaledDefaults(driver.manifest(), driver.training().count(), solvers);
    }

    Trainer.Measured averaged(Hyperparameters recipe, int solvers) {
        return driver.model().evaluate(driver.averaged(recipe, solvers, seed), scored);
    }

    Trainer.Measured uninterrupted(Hyperparameters recipe) {
        return driver.model().evaluate(driver.uninterrupted(recipe, seed), scored);
    }
}
