// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IAnchorBridge} from "../../src/interfaces/IAnchorBridge.sol";
import {IDisputeManager} from "../../src/interfaces/IDisputeManager.sol";
import {IParticipantStaking} from "../../src/interfaces/IParticipantStaking.sol";
import {Checkpoint} from "../../src/types/Anchor.sol";
import {Certificate, Seat} from "../../src/types/Committee.sol";
import {Phase, Verdict} from "../../src/types/Disputes.sol";
import {Role, SlashReason} from "../../src/types/Staking.sol";
import {DisputeFixture} from "../support/DisputeFixture.sol";

/// @notice Attacks on the bridge as it is deployed, where a challenge goes straight to the referees.
contract BridgeAttacksTest is DisputeFixture {
    address private constant VOTER = address(0x701);

    function setUp() public override {
        super.setUp();
        judgeDirectly();
        stakeAs(VOTER, Role.Aggregator, 2000 ether);
        atn.approve(address(bridge), type(uint256).max);
        bridge.deposit(address(atn), 100_000 ether, "victim");
        vm.warp(block.timestamp + 14 days);
    }

    function test_anUndefendedFraudCostsEverySignerItsBondAndCannotBeTriedAgain() public {
        bytes32 fraud = submitBy(0x1f);
        bytes32 child = submitNext(0);
        rule(open(fraud), Verdict.Upheld);
        vm.assertTrue(bridge.isMoot(child));
        for (uint256 i = 0; i < 7; ++i) {
            vm.assertEq(_stake(i), i < 5 ? 0 : 500 ether);
        }
        vm.assertEq(atn.balanceOf(CHALLENGER) + disputes.owed(CHALLENGER), 10_000 ether + 1250 ether);
        _submitIsRefused(IAnchorBridge.CommitteeIsDiscredited.selector);
        vm.expectRevert(IAnchorBridge.CommitteeIsDiscredited.selector);
        bridge.deposit(address(atn), 1 ether, "victim");
    }

    function test_withheldLogsCostATenthOfEachBondAndEndTheCommittee() public {
        uint256 parent = open(submitNext(0));
        uint256 child = open(submitNext(0));
        rule(parent, Verdict.Undecided);
        rule(child, Verdict.Undecided);
        vm.assertEq(_stake(0), 450 ether, "a child that fell with its parent costs no more");
        vm.assertEq(atn.balanceOf(CHALLENGER) + disputes.owed(CHALLENGER), 10_000 ether + 7 * 25 ether);
        _submitIsRefused(IAnchorBridge.CommitteeIsDiscredited.selector);
    }

    function test_signersDoNotEscapeByHavingTheParentRejectedFirst() public {
        bytes32 parent = submitNext(0);
        uint256 earnest = open(submitNext(0));
        uint256 unjudged = open(submitNext(0));
        rule(open(parent), Verdict.Undecided);
        vm.expectPartialRevert(IDisputeManager.DeadlineNotPassed.selector);
        disputes.settleMoot(earnest);
        rule(earnest, Verdict.Upheld);
        vm.assertEq(_stake(0), 0);
        vm.warp(block.timestamp + 3 days + 1);
        disputes.settleMoot(unjudged);
        vm.assertEq(staking.position(seated.seats[0].signer, COORDINATOR).freezes, 0);
    }

    function test_aRejectionDoesNotLaunderEquivocation() public {
        Checkpoint memory a = nextCheckpoint(1);
        Checkpoint memory b = nextCheckpoint(2);
        bytes32[2] memory r;
        bytes32[2] memory vs;
        (r[0], vs[0]) = compact(seated.keys[0], bridge.checkpointId(a));
        (r[1], vs[1]) = compact(seated.keys[0], bridge.checkpointId(b));
        rule(open(submit(a)), Verdict.Undecided);
        bridge.proveEquivocation(a, b, seated.seats[0].signer, r, vs);
        vm.assertEq(_stake(0), 0);
    }

    function test_aTrueCheckpointCannotBeFloodedOrTimedOutAndItsChallengerPays() public {
        bytes32 subject = submitNext(0);
        (bool exists,) = disputes.disputeAbout(address(bridge), subject);
        vm.assertFalse(exists);
        open(subject);
        uint256 id;
        (exists, id) = disputes.disputeAbout(address(bridge), subject);
        vm.assertTrue(exists);
        vm.expectPartialRevert(IDisputeManager.AlreadyDisputed.selector);
        open(subject);
        _openVote(id);
        _tally(id);
        vm.assertTrue(disputes.disputeOf(id).phase == Phase.AwaitingReferees);
        vm.expectPartialRevert(IDisputeManager.PhaseMismatch.selector);
        disputes.claimTimeout(id);
        _openVote(id);
        rule(id, Verdict.Dismissed); // late referees still count
        bridge.finalize(1);
        vm.assertEq(disputes.owed(CHALLENGER), 0);
        vm.assertEq(disputes.owed(TREASURY), BOND);
    }

    function test_challengedSignersCanNeitherStallNorLeaveNorAcquitThemselves() public {
        uint256 id = open(submitNext(0));
        vm.expectPartialRevert(IDisputeManager.PhaseMismatch.selector);
        defend(id, 0);
        _openVote(id);
        for (uint256 i = 0; i < 7; ++i) {
            vm.startPrank(seated.seats[i].signer);
            vm.expectPartialRevert(IParticipantStaking.StakeFrozen.selector);
            staking.unbond(COORDINATOR, 500 ether);
            vm.expectPartialRevert(IDisputeManager.PartyCannotVote.selector);
            disputes.vote(id, Verdict.Dismissed);
            vm.stopPrank();
        }
        Certificate memory none;
        vm.expectRevert(IDisputeManager.VerdictInvalid.selector);
        disputes.rule(id, Verdict.Misplayed, none);
        vm.startPrank(VOTER);
        vm.expectRevert(IDisputeManager.VerdictInvalid.selector);
        disputes.vote(id, Verdict.Misplayed);
        disputes.vote(id, Verdict.Upheld);
        _tally(id);
        vm.assertEq(bridge.lastEpoch(), 0);
        vm.assertEq(_stake(0), 500 ether, "a vote never slashes");
    }

    function test_aSeatWeighsNoMoreThanItsBond() public {
        _rotate(committee("fresh", 3, 1).seats, IAnchorBridge.SeatNotBonded.selector);
        Seat[] memory inflated = bonded("inflated", 3, 500 ether + 1).seats;
        _rotate(inflated, IAnchorBridge.SeatNotBonded.selector);
        vm.warp(block.timestamp + SILENCE);
        vm.expectPartialRevert(IAnchorBridge.SeatNotBonded.selector);
        bridge.recoverCommittee(inflated);
    }

    function test_anUnbondingSignerOnlyHandsOverAndAWithdrawnOneSignsNothing() public {
        address leaver = seated.seats[6].signer;
        vm.prank(leaver);
        staking.unbond(COORDINATOR, 500 ether);
        _submitIsRefused(IAnchorBridge.SeatNotBonded.selector);
        submitBy(0x3f);
        Seat[] memory next = bonded("next", 4, 500 ether).seats;
        uint256 start = vm.snapshotState();
        _rotate(next, 0);
        vm.assertEq(hashOf(bridge.committeeSeats()), hashOf(next));
        rule(open(bridge.checkpointAt(1)), Verdict.Upheld);
        vm.assertEq(_stake(0), 0, "a former committee still answers");
        vm.revertToState(start);
        vm.warp(block.timestamp + 21 days);
        vm.prank(leaver);
        staking.withdraw(COORDINATOR);
        _rotate(next, IAnchorBridge.SeatNotBonded.selector);
    }

    function test_rotatingToItselfDoesNotKeepTheTimelockOut() public {
        vm.warp(block.timestamp + SILENCE);
        _rotate(seated.seats, 0);
        vm.assertEq(bridge.committeeSeats().length, 7);
        bridge.recoverCommittee(bonded("next", 4, 500 ether).seats);
        vm.assertEq(bridge.committeeNumber(), 2);
    }

    function test_replacingSlasherFreezerAndRefereesStrandsNoDispute() public {
        uint256 id = open(submitNext(0));
        staking.setSlasher(SlashReason.Verdict, VOTER);
        staking.setFreezer(VOTER);
        _keep(referees, committee("successor", 4, 1));
        disputes.setReferees(referees.seats);
        vm.assertEq(hashOf(disputes.refereeSeats()), disputes.referees());
        rule(open(submitNext(0)), Verdict.Upheld);
        rule(id, Verdict.Upheld);
        vm.assertEq(bridge.openChallenges(), 0);
    }

    function _stake(uint256 seat) private view returns (uint256) {
        return staking.slashableStake(seated.seats[seat].signer, COORDINATOR);
    }

    function _submitIsRefused(bytes4 refusal) private {
        Checkpoint memory next = nextCheckpoint(9);
        Certificate memory given = certificate(seated, 0x7f, bridge.checkpointId(next));
        vm.expectPartialRevert(refusal);
        bridge.submit(next, given);
    }

    function _rotate(Seat[] memory seats, bytes4 refusal) private {
        Certificate memory given = certificate(seated, 0x7f, bridge.rotationDigest(hashOf(seats)));
        if (refusal != 0) vm.expectPartialRevert(refusal);
        bridge.rotate(seats, given);
    }

    function _openVote(uint256 id) private {
        vm.warp(block.timestamp + 3 days + 1);
        disputes.openVote(id);
    }

    function _tally(uint256 id) private {
        vm.warp(block.timestamp + 5 days + 1);
        disputes.tally(id);
    }
}
