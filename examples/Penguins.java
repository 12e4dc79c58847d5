import computer.autonet.api.*;
import java.nio.file.Path;

class Penguins {
    public static void main(String[] arguments) {
        Path data = Path.of("examples/penguins.csv");
        Model model = Model.load(Autonet.train(TrainOptions.of(data).label("species").model("auto")).folder());
        System.out.println(model.hash() + " predicts " + model.predict(data).get(0).label());
    }
}
