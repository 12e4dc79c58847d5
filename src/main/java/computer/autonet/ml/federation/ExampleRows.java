package computer.autonet.ml.federation;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.MemberReading;
import java.util.List;

/** A member's data that an existing model's preprocessing reads. */
interface ExampleRows extends StudyRows {
    MemberExamples examples();

    @Override
    default int count() {
        return examples().count();
    }

    @Override
    default MemberReading reading() {
        return examples().reading();
    }

    @Override
    default List<String> used() {
        return examples().used();
    }

    @Override
    default Hash fingerprint() {
        return examples().fingerprint();
    }
}
