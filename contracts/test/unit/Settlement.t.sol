// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {BoundProject} from "../../src/BoundProject.sol";
import {IAnchorBridge} from "../../src/interfaces/IAnchorBridge.sol";
import {IProject} from "../../src/interfaces/IProject.sol";
import {IResultsRewards} from "../../src/interfaces/IResultsRewards.sol";
import {ProjectTerms} from "../../src/Project.sol";
import {RoundRegistry} from "../../src/RoundRegistry.sol";
import {Checkpoint, RoundRecord, Withdrawal} from "../../src/types/Anchor.sol";
import {ModelCertificate} from "../../src/types/Tasks.sol";
import {AnchorFixture} from "../support/AnchorFixture.sol";
import {MerkleTree} from "../support/MerkleTree.sol";

/// @notice What final checkpoints settle: rounds, a bound project's money and model, and exits from a dead network.
contract SettlementTest is AnchorFixture {
    address private constant ALICE = address(0xA11CE);

    RoundRegistry private _registry;
    BoundProject private _project;
    bytes32[] private _leaves;
    bytes32[] private _balances;

    /// @dev Checkpoint 1 is pending. It has rounds 0 to 2, a withdrawal and two balances, and credits deposit 0.
    function setUp() public override {
        super.setUp();
        _registry = new RoundRegistry(bridge);
        _project = _bind(100 ether);
        atn.approve(address(_project), type(uint256).max);
        _project.invest(1000 ether, 0);
        atn.approve(address(bridge), type(uint256).max);
        vm.assertEq(bridge.closableAfter(), type(uint64).max);
        bridge.deposit(address(atn), 60 ether, "founder");
        for (uint64 i = 0; i < 3; ++i) {
            _leaves.push(MerkleTree.leaf(abi.encode(sha256("autonet/round/1"), _round(i))));
        }
        _leaves.push(bridge.withdrawalLeaf(withdrawalOf(3, ALICE, address(atn), 10 ether)));
        _balances.push(MerkleTree.leaf(abi.encode(0, block.chainid, bridge, ALICE, 20 ether)));
        _balances.push(bridge.exitLeaf(1, TREASURY, 30 ether));
        Checkpoint memory first = checkpointOn(bridge.checkpointAt(0), 1, MerkleTree.root(_leaves), 0);
        first.batchHash = sha256(abi.encode(sha256("autonet/batch/1"), bytes32("id"), MerkleTree.root(_balances), 1));
        submit(first);
    }

    function test_aRoundIsRecordedOnceUnchangedAndOnlyWhenFinal() public {
        _recordIsRefused(_round(0), RoundRegistry.RoundProofInvalid.selector);
        _finalize();
        RoundRecord memory changed = _round(0);
        changed.paidWei += 1;
        _recordIsRefused(changed, RoundRegistry.RoundProofInvalid.selector);
        changed.model = 0;
        _recordIsRefused(changed, RoundRegistry.ModelZero.selector);
        _record(2);
        _record(0);
        _recordIsRefused(_round(0), RoundRegistry.RoundAlreadyRecorded.selector);
        vm.assertEq(_registry.paidWei("project"), 120 ether);
        vm.assertEq(_registry.latestRound("project"), 2);
        vm.assertFalse(_registry.isRecorded("project", 1));
    }

    function test_forwardingStaysWithinOneAdvanceOfRecordedPayAndOneAdvancePerWindow() public {
        vm.assertEq(_project.forward(), 100 ether);
        _finalize();
        vm.expectRevert(BoundProject.NothingToForward.selector);
        _project.forward();
        _record(0);
        vm.assertEq(_project.forward(), 60 ether);
        _record(1);
        _record(2);
        vm.assertEq(_project.forward(), 40 ether);
        vm.warp(block.timestamp + WINDOW);
        vm.assertEq(_project.forward(), 80 ether);
        vm.assertEq(bridge.held(address(atn)), 60 ether + 280 ether);
    }

    function test_aBoundProjectTakesOnlyRecordedModelsAndPlaysNoRounds() public {
        _finalize();
        _record(1);
        ModelCertificate memory none;
        vm.expectPartialRevert(BoundProject.ModelNotRecorded.selector);
        _project.setMatureModel(1, "other", bytes32(uint256(1)), none);
        vm.expectPartialRevert(BoundProject.ModelNotRecorded.selector);
        _project.setMatureModel(1, 0, bytes32(uint256(2)), none);
        _project.setMatureModel(1, "model", bytes32(uint256(1)), none);
        vm.assertEq(_project.matureModelId(), "model");
        vm.expectRevert(BoundProject.ProjectIsBound.selector);
        _project.openRound("task");
        vm.expectRevert(BoundProject.BindingInvalid.selector);
        _bind(0);
    }

    function test_theBridgeClosesOnlyAfterLongSilenceAndAtItsNewestBalances() public {
        bytes32 root = MerkleTree.root(_balances);
        vm.expectRevert(IAnchorBridge.BridgeNotClosed.selector);
        bridge.refundDeposit(0);
        vm.expectRevert(IAnchorBridge.BridgeNotClosed.selector);
        bridge.exit(0, ALICE, 20 ether, 2, _balances);
        vm.warp(block.timestamp + 2 * SILENCE);
        vm.expectPartialRevert(IAnchorBridge.CloseTooEarly.selector);
        bridge.close("id", root, 1);
        vm.warp(block.timestamp + 1);
        vm.expectPartialRevert(IAnchorBridge.FinalizeFirst.selector);
        bridge.close(0, 0, 0);
        bridge.finalize(1);
        submitNext(0);
        vm.expectPartialRevert(IAnchorBridge.BatchMismatch.selector);
        bridge.close("id", root, 0);
        bridge.close("id", root, 1);
        vm.warp(block.timestamp + WINDOW + 1);
        vm.expectRevert(IAnchorBridge.BridgeClosed.selector);
        bridge.finalize(2);
        vm.expectRevert(IAnchorBridge.BridgeClosed.selector);
        bridge.close("id", root, 1);
        vm.expectRevert(IAnchorBridge.BridgeClosed.selector);
        bridge.deposit(address(atn), 1 ether, "late");
    }

    function test_balancesAndFinalWithdrawalsOfAClosedBridgeArePaidOnce() public {
        _close();
        bytes32[] memory path = MerkleTree.path(_balances, 0);
        vm.expectPartialRevert(IAnchorBridge.ExitProofInvalid.selector);
        bridge.exit(0, ALICE, 21 ether, 2, path);
        bridge.exit(0, ALICE, 20 ether, 2, path);
        vm.assertTrue(bridge.hasExited(0));
        vm.expectPartialRevert(IAnchorBridge.AlreadyExited.selector);
        bridge.exit(0, ALICE, 20 ether, 2, path);
        bridge.exit(1, TREASURY, 30 ether, 2, MerkleTree.path(_balances, 1));
        Withdrawal memory withdrawal = withdrawalOf(3, ALICE, address(atn), 10 ether);
        bridge.withdraw(1, withdrawal, 4, MerkleTree.path(_leaves, 3));
        vm.assertEq(atn.balanceOf(ALICE), 30 ether);
        vm.assertEq(atn.balanceOf(address(bridge)), 0);
    }

    function test_investorsGetBackWhatADeadNetworkNeverCredited() public {
        _project.forward();
        _project.token().transfer(ALICE, 250 ether);
        vm.expectRevert(BoundProject.BridgeNotClosed.selector);
        _project.redeem();
        _close();
        bridge.refundDeposit(1);
        for (uint64 number = 0; number < 3; ++number) {
            vm.expectPartialRevert(IAnchorBridge.DepositNotRefundable.selector);
            bridge.refundDeposit(number); // credited, refunded, unknown
        }
        vm.expectRevert(BoundProject.BridgeClosed.selector);
        _project.invest(1 ether, 0);
        vm.assertEq(_project.redeem(), 750 ether);
        vm.expectPartialRevert(IProject.NothingOwed.selector);
        _project.redeem();
        vm.prank(ALICE);
        _project.redeem();
        vm.assertEq(atn.balanceOf(ALICE), 250 ether);
    }

    function test_withoutAFinalCheckpointEveryDepositIsRefunded() public {
        atn.approve(address(disputes), BOND);
        disputes.challenge(address(bridge), bridge.checkpointAt(1));
        vm.warp(bridge.closableAfter() + 1);
        bridge.close("id", "a root of the caller's choice", 1);
        vm.assertEq(bridge.exitRoot(), 0);
        bridge.refundDeposit(0);
        vm.assertEq(atn.balanceOf(address(bridge)), 0);
    }

    function _bind(uint256 advanceWei) private returns (BoundProject) {
        ProjectTerms memory terms =
            ProjectTerms("Bound", "BND", address(this), atn, address(this), IResultsRewards(ALICE), 1, 1e6 ether);
        return new BoundProject(terms, _registry, "project", "escrow", advanceWei);
    }

    function _round(uint64 i) private pure returns (RoundRecord memory) {
        return RoundRecord(i, "project", i, "base", "model", 60 ether, 1 ether);
    }

    function _record(uint64 i) private {
        _registry.recordRound(1, _round(i), 4, MerkleTree.path(_leaves, i));
    }

    function _recordIsRefused(RoundRecord memory round, bytes4 refusal) private {
        bytes32[] memory path = MerkleTree.path(_leaves, round.index);
        vm.expectPartialRevert(refusal);
        _registry.recordRound(1, round, 4, path);
    }

    function _finalize() private {
        vm.warp(block.timestamp + WINDOW + 1);
        bridge.finalize(1);
    }

    function _close() private {
        _finalize();
        vm.warp(bridge.closableAfter() + 1);
        bridge.close("id", MerkleTree.root(_balances), 1);
    }
}
