package computer.autonet.adapter.chain;

import computer.autonet.adapter.chain.contract.Project;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.bridge.EvmWords;
import java.util.List;
import org.web3j.abi.EventEncoder;

/** The calls that another contract would make to buy an answer. */
public record InferenceCustomer(BridgeConnection link, Bytes contract) {
    private Project project() {
        return link.load(Project::load, EvmWords.hex(contract));
    }

    public void request(BlobId input, Amount price) {
        link.approve(EvmWords.hex(contract), price.units());
        link.call(project().requestInference(input.hash().toArray(), price.units()));
    }

    public List<BlobId> results() {
        return link.chain.logs(EvmWords.hex(contract), 0, link.chain.height()).stream()
                .filter(log -> log.getTopics().contains(EventEncoder.encode(Project.INFERENCEFULFILLED_EVENT)))
                .map(log -> new BlobId(Hash.of(Project.getInferenceFulfilledEventFromLog(log).resultId)))
                .toList();
    }
}
