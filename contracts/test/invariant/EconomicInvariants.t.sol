// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Checkpoint, CheckpointStatus, Withdrawal} from "../../src/types/Anchor.sol";
import {Dispute, Phase, Verdict} from "../../src/types/Disputes.sol";
import {DisputeFixture} from "../support/DisputeFixture.sol";
import {T} from "../support/T.sol";

/// @notice Dishonest signers and a griefer against one watcher and honest referees, who act as late as the terms allow.
/// @dev The signers' puppet receives what they steal and may challenge their fraud first, to win back part of the slash.
/// An attempt that the contracts may refuse is in a `try`; any other revert fails the run.
contract Economy is DisputeFixture {
    address private constant PUPPET = address(0xBAD);
    address private constant GRIEFER = address(0x6121EF);
    address private constant USER = address(0x05E2);
    uint256 private constant PURSE = 1_000_000 ether;
    /// @dev The window, the referees' three days, and the day between two turns of the honest parties.
    uint256 private constant MAX_DELAY = WINDOW + 3 days + 1 days;

    uint256 public convictions;
    uint256 public griefs;
    uint256 private _disputeCount;
    uint256 private _bondedWei = 7 * 500 ether;
    uint256 private _depositedWei;
    uint256 private _longestDelay;
    bool private _trueOneUndone;
    Withdrawal[] private _withdrawals;
    uint64[] private _epochs;
    mapping(bytes32 id => bool) private _isFalse;
    mapping(bytes32 id => uint64) private _credited;

    function setUp() public override {
        super.setUp();
        judgeDirectly();
        fund(PUPPET, PURSE, address(disputes));
        fund(GRIEFER, PURSE, address(disputes));
        fund(CHALLENGER, PURSE, address(disputes));
        fund(USER, PURSE, address(bridge));
        vm.warp(block.timestamp + 14 days);
        deposit(100);
    }

    function deposit(uint8 atnAmount) public {
        uint256 amountWei = uint256(atnAmount) * 1 ether;
        vm.prank(USER);
        try bridge.deposit(address(atn), amountWei, "user") {
            _depositedWei += amountWei;
        } catch {}
    }

    /// @dev Each tree has one new leaf, at the right end of a path of zeros. Even a true one may overdraw the bridge.
    function certify(uint8 choice) external {
        if (bridge.committeeDiscredited()) {
            reseat();
            _bondedWei += 7 * 500 ether;
        }
        bool fraud = choice % 4 == 0;
        Withdrawal memory w =
            withdrawalOf(uint64(_withdrawals.length), fraud ? PUPPET : USER, address(atn), uint256(choice) * 1 ether);
        Checkpoint memory next = nextCheckpoint(w.index);
        next.withdrawalRoot = bridge.withdrawalLeaf(w);
        for (uint256 i = _path(w.index).length; i > 0; --i) {
            next.withdrawalRoot = sha256(bytes.concat(hex"01", bytes32(0), next.withdrawalRoot));
        }
        next.batchHash = bridge.batchHashOf(0, bridge.exitLeaf(0, USER, 50 ether), bridge.nextDeposit());
        bytes32 id = bridge.checkpointId(next);
        try bridge.submit(next, certificate(seated, uint256(0x1f) << (choice % 3), id)) {
            _isFalse[id] = fraud;
            _credited[id] = bridge.nextDeposit();
            _withdrawals.push(w);
            _epochs.push(next.epoch);
        } catch {}
    }

    function challenge(uint8 choice) external {
        bytes32 id = bridge.checkpointAt(bridge.lastFinalEpoch() + 1 + choice % 3);
        vm.prank(_isFalse[id] ? PUPPET : GRIEFER);
        try disputes.challenge(address(bridge), id) {
            ++_disputeCount;
        } catch {}
    }

    /// @dev A signer tries every way out of a dispute.
    function evade(uint8 choice) external {
        uint256 id = _disputeCount == 0 ? 0 : _disputeCount - 1;
        vm.startPrank(seated.seats[choice % 7].signer);
        if (choice > 224) try staking.unbond(COORDINATOR, 500 ether) {} catch {}
        try staking.withdraw(COORDINATOR) {} catch {}
        try disputes.claimTimeout(id) {} catch {}
        try disputes.settleMoot(id) {} catch {}
        try disputes.openVote(id) {} catch {}
        try bridge.finalize(bridge.lastFinalEpoch() + 1) {} catch {}
        vm.stopPrank();
    }

    function collect(uint8 choice) external {
        try bridge.exit(0, USER, 50 ether, 1, _path(0)) {} catch {}
        try bridge.refundDeposit(choice % bridge.nextDeposit()) {} catch {}
        if (_withdrawals.length == 0) return;
        uint256 i = choice % _withdrawals.length;
        try bridge.withdraw(_epochs[i], _withdrawals[i], i + 1, _path(i)) {} catch {}
    }

    function wait(uint8 dayCount) public {
        for (uint256 i = 0; i <= dayCount % 4; ++i) {
            vm.warp(block.timestamp + 1 days);
            _judge();
            _watchAndFinalize();
        }
    }

    function abandon(uint8 choice) external {
        if (choice % 8 != 7 || bridge.closed()) return;
        wait(3);
        wait(3);
        vm.warp(block.timestamp + 2 * SILENCE);
        bridge.close(0, bridge.exitLeaf(0, USER, 50 ether), _credited[bridge.checkpointAt(bridge.lastFinalEpoch())]);
    }

    function assertFraudLoses() external view {
        uint256 wealthWei = atn.balanceOf(PUPPET) + disputes.owed(PUPPET);
        for (uint256 i = 0; i < 7; ++i) {
            address signer = seated.seats[i].signer;
            wealthWei += atn.balanceOf(signer) + staking.slashableStake(signer, COORDINATOR);
        }
        // Five bonds of 500 ATN, of which the puppet wins back half. A child's conviction may take its parent's bonds.
        uint256 lossWei = convictions == 0 ? 0 : 1250 ether;
        vm.assertLe(wealthWei + lossWei, PURSE + 7000 ether + _bondedWei, "signers of a fraud lose");
    }

    function assertGriefingCosts() external view {
        vm.assertFalse(_trueOneUndone, "a challenge undoes no true checkpoint");
        vm.assertLe(atn.balanceOf(GRIEFER) + disputes.owed(GRIEFER) + griefs * BOND, PURSE, "each costs a bond");
    }

    function assertDelayIsBounded() external view {
        vm.assertLe(_longestDelay, MAX_DELAY, "every checkpoint is final or rejected in time");
    }

    function assertNoMoreLeavesThanEntered() external view {
        uint256 heldWei = bridge.held(address(atn));
        vm.assertLe(heldWei, _depositedWei);
        vm.assertEq(atn.balanceOf(address(bridge)), heldWei);
        vm.assertEq(atn.balanceOf(USER) + heldWei, PURSE, "only the depositor is paid, and no more than it paid in");
    }

    function closed() external view returns (bool) {
        return bridge.closed();
    }

    function _judge() private {
        for (uint256 id = 0; id < _disputeCount; ++id) {
            Dispute memory d = disputes.disputeOf(id);
            if (d.phase == Phase.Closed || block.timestamp < d.openedAt + 3 days) continue;
            bool standing = !bridge.isMoot(d.subject);
            if (_isFalse[d.subject]) {
                rule(id, Verdict.Upheld);
                ++convictions;
                (address[] memory signers,) = bridge.answerable(d.subject, "");
                for (uint256 i = 0; i < signers.length; ++i) {
                    vm.assertEq(staking.slashableStake(signers[i], COORDINATOR), 0, "each conviction takes all");
                }
            } else {
                rule(id, Verdict.Dismissed);
                ++griefs;
                if (standing && bridge.isMoot(d.subject)) _trueOneUndone = true;
            }
        }
    }

    function _watchAndFinalize() private {
        for (uint64 epoch = bridge.lastFinalEpoch() + 1; epoch <= bridge.lastEpoch(); ++epoch) {
            bytes32 id = bridge.checkpointAt(epoch);
            uint256 age = block.timestamp - bridge.recordOf(id).acceptedAt;
            if (age > _longestDelay) _longestDelay = age;
            if (_isFalse[id] && age == WINDOW && bridge.statusOf(id) == CheckpointStatus.Pending) {
                _disputeCount = open(id) + 1;
            }
            try bridge.finalize(epoch) {} catch {}
        }
    }

    /// @dev The last leaf of an RFC 6962 tree has one left sibling for each set bit of its index.
    function _path(uint256 index) private pure returns (bytes32[] memory) {
        uint256 length = 0;
        for (; index != 0; index >>= 1) length += index & 1;
        return new bytes32[](length);
    }
}

/// @notice Who gains and who pays on the bridge, after any sequence of attacks.
/// forge-config: default.invariant.fail-on-revert = true
/// forge-config: short.invariant.fail-on-revert = true
/// forge-config: ci.invariant.fail-on-revert = true
contract EconomicInvariantsTest is T {
    Economy private _economy;

    function setUp() public {
        _economy = new Economy();
        _economy.setUp();
        bytes4[] memory acts = new bytes4[](7);
        acts[0] = Economy.deposit.selector;
        acts[1] = Economy.certify.selector;
        acts[2] = Economy.challenge.selector;
        acts[3] = Economy.evade.selector;
        acts[4] = Economy.collect.selector;
        acts[5] = Economy.wait.selector;
        acts[6] = Economy.abandon.selector;
        targetContract(address(_economy));
        targetSelector(address(_economy), acts);
    }

    function invariant_fraudAndGriefingLoseDelayIsBoundedAndTheBridgeIsSolvent() public view {
        _economy.assertFraudLoses();
        _economy.assertGriefingCosts();
        _economy.assertDelayIsBounded();
        _economy.assertNoMoreLeavesThanEntered();
    }

    function test_theActsReachConvictionDismissalAndClosure() public {
        _economy.certify(1);
        _economy.certify(4);
        _economy.challenge(0);
        _economy.abandon(7);
        _economy.collect(0);
        _economy.collect(1);
        vm.assertEq(_economy.convictions(), 1);
        vm.assertEq(_economy.griefs(), 1);
        vm.assertTrue(_economy.closed());
        invariant_fraudAndGriefingLoseDelayIsBoundedAndTheBridgeIsSolvent();
    }
}
