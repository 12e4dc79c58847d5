package computer.autonet.service.receipt;

import computer.autonet.base.Hash;
import computer.autonet.service.proof.ReceiptModel;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of checking a receipt or a bought file. With a {@code problem}, the other fields show nothing.
 *
 * @param rows the signed rows that were checked
 * @param unchecked what needs the model's files, which {@code --recompute} would check
 * @param notShown what no check of this kind can show
 */
public record ReceiptVerdict(
        Optional<String> problem,
        ReceiptModel model,
        long rows,
        Set<Hash> providers,
        Set<Hash> networks,
        boolean recomputed,
        List<String> shown,
        List<String> unchecked,
        List<String> notShown) {}
