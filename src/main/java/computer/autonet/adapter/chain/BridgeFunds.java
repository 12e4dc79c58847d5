package computer.autonet.adapter.chain;

import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.adapter.chain.contract.ParticipantStaking;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.bridge.BridgeWithdrawal;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.ExitBalance;
import java.math.BigInteger;

/** ATN on the chain: transfers, signers' bonds, deposits, claims and exits. */
public final class BridgeFunds {
    /** Signers bond in the staking contract's coordinator role. */
    private static final BigInteger SIGNER_ROLE = BigInteger.TWO;

    private final BridgeConnection link;
    private final AnchorBridge anchor;
    private final String token;

    public BridgeFunds(BridgeConnection link) {
        this.link = link;
        this.anchor = link.anchor;
        this.token = link.token.getContractAddress();
    }

    public Amount balance(Bytes address) {
        return new Amount(link.call(link.token.balanceOf(EvmWords.hex(address))));
    }

    /** The ATN that the contract has locked. */
    public Amount held() {
        return new Amount(link.call(anchor.held(token)));
    }

    public void transfer(Bytes to, Amount amount) {
        link.requireAtn(amount.units());
        link.call(link.token.transfer(EvmWords.hex(to), amount.units()));
    }

    private ParticipantStaking staking() {
        return link.load(ParticipantStaking::load, link.call(anchor.staking()));
    }

    public Amount bondOf(Bytes signer) {
        return new Amount(link.call(staking().eligibleStake(EvmWords.hex(signer), SIGNER_ROLE)));
    }

    /** Raises the wallet's bond to this amount. */
    public void bond(Amount amount) {
        Amount present = bondOf(link.address());
        if (!present.covers(amount)) {
            link.approve(staking().getContractAddress(), amount.minus(present).units());
            link.call(staking().stake(SIGNER_ROLE, amount.minus(present).units()));
        }
    }

    public void unbond() {
        link.call(staking().unbond(SIGNER_ROLE, bondOf(link.address()).units()));
    }

    public void withdrawBond() {
        link.call(staking().withdraw(SIGNER_ROLE));
    }

    public long depositCount() {
        return link.number(anchor.nextDeposit());
    }

    public Amount minimumDeposit() {
        return new Amount(link.call(anchor.depositMinimum(token)));
    }

    /** Returns the deposit's number. */
    public long deposit(Amount amount, Hash to) {
        link.approve(anchor.getContractAddress(), amount.units());
        return AnchorBridge.getDepositedEvents(link.call(anchor.deposit(token, amount.units(), to.toArray())))
                .get(0)
                .number
                .longValueExact();
    }

    public boolean isClaimed(long index) {
        return link.call(anchor.isWithdrawn(BigInteger.valueOf(index)));
    }

    /** @param tree the withdrawal tree of that epoch */
    public void claim(long epoch, long index, BridgeWithdrawal withdrawal, MerkleTree tree) {
        var leaf = new AnchorBridge.Withdrawal(
                BigInteger.valueOf(index),
                BigInteger.valueOf(link.contracts.chainId()),
                anchor.getContractAddress(),
                EvmWords.hex(withdrawal.recipient()),
                token,
                withdrawal.amount().units());
        link.call(anchor.withdraw(
                BigInteger.valueOf(epoch), leaf, BigInteger.valueOf(tree.size()), BridgeAbi.path(tree, index)));
    }

    public boolean isClosed() {
        return link.call(anchor.closed());
    }

    public long closableAfterSeconds() {
        return link.number(anchor.closableAfter());
    }

    /** The arguments are the parts of the last final checkpoint's batch hash. */
    public void closeBridge(Hash certificate, Hash exitRoot, long credited) {
        link.call(anchor.close(certificate.toArray(), exitRoot.toArray(), BigInteger.valueOf(credited)));
    }

    /** Returns false if the balance was paid before. */
    public boolean exit(int index, ExitBalance balance, MerkleTree tree) {
        if (link.call(anchor.hasExited(BigInteger.valueOf(index)))) {
            return false;
        }
        link.call(anchor.exit(
                BigInteger.valueOf(index),
                EvmWords.hex(balance.recipient()),
                balance.amount().units(),
                BigInteger.valueOf(tree.size()),
                BridgeAbi.path(tree, index)));
        return true;
    }

    /** Refunds a depositor's deposits that the last final checkpoint does not count as credited, and returns their sum. */
    public Amount refundDeposits(Bytes depositor) {
        Amount sum = Amount.ZERO;
        long count = depositCount();
        for (long number = link.number(anchor.creditedDeposits()); number < count; number++) {
            var deposit = link.call(anchor.deposits(BigInteger.valueOf(number)));
            if (BridgeAbi.address(deposit.component1()).equals(depositor) && !deposit.component2()) {
                link.call(anchor.refundDeposit(BigInteger.valueOf(number)));
                sum = sum.plus(new Amount(deposit.component4()));
            }
        }
        return sum;
    }
}
