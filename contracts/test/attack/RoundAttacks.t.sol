// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IProject} from "../../src/interfaces/IProject.sol";
import {IResultsRewards, Share} from "../../src/interfaces/IResultsRewards.sol";
import {IRoster} from "../../src/interfaces/IRoster.sol";
import {ITaskContract} from "../../src/interfaces/ITaskContract.sol";
import {Commitments} from "../../src/libraries/Commitments.sol";
import {Role, SlashReason} from "../../src/types/Staking.sol";
import {ModelCertificate, TaskPhase, Vote} from "../../src/types/Tasks.sol";
import {World} from "../support/World.sol";

/// @notice Attacks on standalone rounds and their projects, each played until it fails or costs more than it takes.
contract RoundAttacksTest is World {
    function setUp() public {
        deploy();
        populate(4, 5, 3);
        vm.prank(builder);
        project.setBudget(BUDGET, 4, 3);
    }

    /// @dev The attacker is proposer and last committer, and enrols three coordinators just before it closes commitments.
    /// With 3,000 of 5,600 ATN, chance gives it all three seats in 6.5 % of the draws.
    function test_aProposerThatKnowsEveryInputCannotChooseTheCommittee() public {
        bytes32 taskId = propose(proposers[0]);
        commitSeat(taskId, 0);
        vm.warp(tasks.taskOf(taskId).deadline);
        for (uint256 i = 0; i < 3; ++i) {
            join(vm.toString(i), Role.Coordinator, 1_000 * ATN + i);
        }
        tasks.advance(taskId);
        revealTruth(taskId);
        revealAll(taskId);
        vm.expectRevert(ITaskContract.DrawTooEarly.selector);
        tasks.drawCoordinators(taskId);
        uint256 start = vm.snapshotState();
        uint256 captured = 0;
        for (uint256 i = 0; i < 100; ++i) {
            mine(keccak256(abi.encode(i)));
            tasks.drawCoordinators(taskId);
            if (_seatedWei(taskId) > 3_000 * ATN) ++captured;
            vm.revertToState(start);
        }
        vm.assertGt(captured, 0);
        vm.assertLt(captured, 16);
    }

    function test_aRevealedTruthIsRefusedAndANewOneTellsNothingAboutTheCommittee() public {
        bytes32 taskId = _toDraw();
        _expire(taskId);
        bytes32 revealed = tasks.taskOf(taskId).truthCommitment;
        vm.prank(proposers[0]);
        vm.expectRevert(ITaskContract.TruthAlreadyRevealed.selector);
        tasks.propose(address(project), "recipe", revealed);
        taskId = _toDraw();
        bytes32 foreseen = tasks.taskOf(taskId).seed;
        mine("later");
        tasks.drawCoordinators(taskId);
        vm.assertEq(tasks.taskOf(taskId).seed, foreseen ^ "later");
    }

    function test_withholdingTheTruthCostsATenthOfTheBudgetUnderEveryName() public {
        for (uint256 i = 0; i < 2; ++i) {
            bytes32 taskId = propose(proposers[i]);
            commitAll(taskId);
            _expire(taskId);
            vm.assertEq(staking.position(proposers[i], Role.Proposer).slashedWei, BUDGET / 10);
        }
        vm.assertEq(rewards.compensationWei(solvers[0]), 25 * ATN);
    }

    function test_makingAVoteFailCostsATenthOfTheBudgetWithinOneAndTenPercentOfEachStake() public {
        uint256[3] memory budgets = [ATN, 900 * ATN, 9_000 * ATN];
        uint256 start = vm.snapshotState();
        for (uint256 i = 0; i < 3; ++i) {
            vm.prank(builder);
            project.setBudget(budgets[i], 4, 3);
            bytes32 taskId = toVote(proposers[0]);
            vm.warp(rewards.ballotOf(taskId).opensClose);
            rewards.finalise(taskId);
            uint256[3] memory costs = [_seatedWei(taskId) / 100, 90 * ATN, _seatedWei(taskId) / 10];
            vm.assertEq(atn.balanceOf(treasury), costs[i]);
            vm.revertToState(start);
        }
    }

    function test_proposingARoundThatNobodyCanJudgeCostsOnlyTheProposer() public {
        _leaveTwoCoordinators();
        uint256 chargeWei = staking.eligibleStake(proposers[0], Role.Proposer) / 100;
        _expire(_toDraw());
        vm.assertEq(staking.position(proposers[0], Role.Proposer).slashedWei, chargeWei);
        vm.assertEq(atn.balanceOf(treasury), chargeWei);
        vm.assertEq(project.escrowWei(), 10_000 * ATN);
    }

    function test_proposingBeforeTheCoordinatorsEnrolCostsNothing() public {
        _leaveTwoCoordinators();
        bytes32 taskId = propose(proposers[0]);
        vm.prank(coordinators[2]);
        tasks.enroll(address(project), Role.Coordinator, 1);
        commitAll(taskId);
        revealTruth(taskId);
        revealAll(taskId);
        draw(taskId);
        vm.assertEq(rewards.ballotOf(taskId).seats, 3);
        // Nor does it answer for a silent committee that nobody can replace.
        vm.warp(rewards.ballotOf(taskId).opensClose);
        rewards.finalise(taskId);
        _expire(taskId);
        vm.assertTrue(tasks.taskOf(taskId).phase == TaskPhase.Void);
        vm.assertEq(staking.position(proposers[0], Role.Proposer).slashes, 0);
    }

    function test_waitingForTheBlockHashToExpireGivesNoPredictableDraw() public {
        bytes32 taskId = _toDraw();
        vm.roll(block.number + 9_000);
        tasks.drawCoordinators(taskId);
        vm.assertEq(rewards.ballotOf(taskId).seats, 0);
        draw(taskId);
        vm.assertEq(rewards.ballotOf(taskId).seats, 3);
    }

    function test_aggregatorsCannotEnrolOnceTheirSeedIsKnown() public {
        toVote(proposers[0]);
        stakeFor(stranger, Role.Aggregator, 1_000 * ATN);
        vm.prank(stranger);
        vm.expectPartialRevert(IRoster.RosterLocked.selector);
        tasks.enroll(address(project), Role.Aggregator, 1);
    }

    function test_unbondingOrStakingAfterTheSeedIsKnownChangesNoSeat() public {
        vm.warp(block.timestamp + 14 days);
        bytes32 taskId = _toDraw();
        vm.warp(block.timestamp + 12);
        uint256 start = vm.snapshotState();
        draw(taskId);
        address first = rewards.seatOf(taskId, 0).coordinator;
        address second = rewards.seatOf(taskId, 1).coordinator;
        uint256 seatedWei = _seatedWei(taskId);
        vm.revertToState(start);
        _unbondTo(first, 0);
        stakeFor(second, Role.Coordinator, 9_000 * ATN);
        draw(taskId);
        vm.assertEq(rewards.seatOf(taskId, 0).coordinator, first);
        vm.assertEq(_seatedWei(taskId), seatedWei);
    }

    function test_unusableRecipesCostTheProposersAsMuchAsAllSolversAndEvictNone() public {
        for (uint256 i = 0; i < 14; ++i) {
            _expire(propose(proposers[i % 2]));
        }
        vm.prank(proposers[1]);
        vm.expectPartialRevert(ITaskContract.ProposerDefaulted.selector);
        tasks.propose(address(project), "recipe", "truth");
        uint256 harmWei = 0;
        for (uint256 i = 0; i < 4; ++i) {
            vm.assertGt(staking.eligibleStake(solvers[i], Role.Solver), 0);
            harmWei += staking.position(solvers[i], Role.Solver).slashedWei;
        }
        vm.assertLe(2 * harmWei, atn.balanceOf(treasury));
    }

    function test_anAccomplicesCommitmentChargesOtherSolversOnlyIfTheCommitteeAcceptsIt() public {
        bytes32 taskId = propose(proposers[0]);
        address idle = tasks.solversOf(taskId)[1].solver;
        commitSeat(taskId, 0);
        _expire(taskId);
        revealTruth(taskId);
        revealAll(taskId);
        draw(taskId);
        voteOf(taskId, _votes(new uint32[](1)));
        rewards.finalise(taskId);
        vm.assertEq(staking.position(idle, Role.Solver).slashes, 0);
        draw(taskId);
        voteAll(taskId);
        rewards.finalise(taskId);
        vm.assertEq(staking.position(idle, Role.Solver).slashes, 1);
    }

    function test_theLargestStakeNeitherDecidesNorCertifiesAlone() public {
        address whale = join("whale", Role.Coordinator, 1e7 * ATN);
        bytes32 taskId = toVote(proposers[0]);
        vm.assertEq(rewards.seatOf(taskId, 0).coordinator, whale);
        Vote[] memory votes = _votes(honestScores(taskId));
        votes[0].scores = new uint32[](4);
        votes[0].scores[0] = 900_000;
        voteOf(taskId, votes);
        rewards.finalise(taskId);
        vm.assertEq(rewards.rewardOf(taskId).accepted, 15);
        vm.assertEq(rewards.amountOf(taskId, Share.Coordinator, 0), 0);
        ModelCertificate memory alone = certificateOf(taskId, "digest", 1);
        vm.expectPartialRevert(IResultsRewards.QuorumMissed.selector);
        rewards.requireCertified(taskId, "digest", alone);
    }

    function test_capitalThatMovedOnWinsNoSeatsWithItsOldWeight() public {
        for (uint256 i = 0; i < 5; ++i) {
            coordinators.push(join(vm.toString(i), Role.Coordinator, 50_000 * ATN));
        }
        vm.warp(block.timestamp + 14 days);
        bytes32 taskId = propose(proposers[0]); // its trial draw would correct weights that are stale already
        for (uint256 i = 5; i < 10; ++i) {
            _unbondTo(coordinators[i], 500 * ATN);
        }
        commitAll(taskId);
        revealTruth(taskId);
        revealAll(taskId);
        draw(taskId);
        for (uint256 i = 0; i < 3; ++i) {
            address seated = rewards.seatOf(taskId, i).coordinator;
            vm.assertLe(tasks.member(address(project), Role.Coordinator, seated).place, 5);
        }
        (, uint256 weightWei) = tasks.rosterOf(address(project), Role.Coordinator);
        vm.assertEq(weightWei, (2_600 + 2_500) * ATN);
    }

    function test_replacingTheSlasherStrandsNoBudget() public {
        bytes32 taskId = propose(proposers[0]);
        commitAll(taskId);
        vm.prank(timelock);
        staking.setSlasher(SlashReason.Silence, stranger);
        _expire(taskId);
        vm.assertTrue(tasks.taskOf(taskId).phase == TaskPhase.Void);
        vm.assertEq(project.escrowWei(), 10_000 * ATN);
    }

    function test_anOwnerTakesAtMostATenthOfTheInvestmentsPerWindow() public {
        project = newProject(0);
        populate(1, 3, 1);
        atn.approve(address(project), 10_000 * ATN);
        project.invest(10_000 * ATN, 0);
        for (uint256 window = 0; window < 3; ++window) {
            vm.prank(builder);
            project.setBudget(1_001 * ATN, 1, 3);
            vm.prank(proposers[0]);
            vm.expectPartialRevert(IProject.EscrowTooLow.selector);
            tasks.propose(address(project), "recipe", "truth");
            vm.prank(builder);
            project.setBudget(1_000 * ATN, 1, 3);
            uint256 next = block.timestamp + CHALLENGE_WINDOW;
            wholeRound(proposers[0]);
            vm.warp(next);
        }
        vm.assertGe(project.escrowWei(), 7_000 * ATN);
    }

    function test_investorsLeaveAnOwnerThatPaysItselfWithTheirOwnUnvestedPartOnly() public {
        project = newProject(0);
        populate(1, 3, 1);
        atn.approve(address(project), 10_000 * ATN);
        project.invest(10_000 * ATN, 0);
        uint256 next = block.timestamp + CHALLENGE_WINDOW;
        wholeRound(proposers[0]);
        vm.warp(next);
        atn.transfer(stranger, 1_000 * ATN);
        vm.startPrank(stranger);
        atn.approve(address(project), 1_000 * ATN);
        project.invest(1_000 * ATN, 0);
        project.token().transfer(builder, 5_000 * ATN);
        project.divest();
        vm.stopPrank();
        vm.assertEq(atn.balanceOf(stranger), 500 * ATN, "sold tokens are not refunded");
        vm.assertEq(project.divest(), 8_000 * ATN);
        vm.assertEq(project.token().balanceOf(address(this)), 20_000 * ATN);
        vm.assertEq(project.unvestedWei(), 400 * ATN);
        vm.expectPartialRevert(IProject.NothingOwed.selector);
        project.divest();
        vm.prank(builder);
        vm.expectPartialRevert(IProject.NothingOwed.selector);
        project.divest();
    }

    function test_anOldOrUnstakedCommitteeCertifiesOnlyItsOwnModel() public {
        bytes32 old = wholeRound(proposers[0]);
        bytes32 newest = wholeRound(proposers[0]);
        vm.warp(block.timestamp + 14 days);
        _setMature(old, "junk", IProject.TaskSuperseded.selector);
        _unbondTo(rewards.seatOf(newest, 2).coordinator, 0);
        _setMature(newest, "junk", IProject.SignerNotStaked.selector);
        _setMature(old, "model", 0);
        vm.assertEq(project.matureModelId(), "model");
    }

    function _setMature(bytes32 taskId, bytes32 blobId, bytes4 refusal) private {
        ModelCertificate memory c = certificate(taskId, Commitments.matureModel(address(project), 1, blobId));
        vm.prank(builder);
        if (refusal != 0) vm.expectPartialRevert(refusal);
        project.setMatureModel(1, blobId, taskId, c);
    }

    function _leaveTwoCoordinators() private {
        for (uint256 i = 2; i < 5; ++i) {
            vm.prank(coordinators[i]);
            tasks.resign(address(project), Role.Coordinator);
        }
    }

    function _toDraw() private returns (bytes32 taskId) {
        taskId = propose(proposers[0]);
        commitAll(taskId);
        revealTruth(taskId);
        revealAll(taskId);
    }

    function _expire(bytes32 taskId) private {
        vm.warp(tasks.taskOf(taskId).deadline);
        tasks.advance(taskId);
    }

    function _unbondTo(address coordinator, uint256 restWei) private {
        uint256 amountWei = staking.eligibleStake(coordinator, Role.Coordinator) - restWei;
        vm.prank(coordinator);
        staking.unbond(Role.Coordinator, amountWei);
    }

    function _seatedWei(bytes32 taskId) private view returns (uint256 sumWei) {
        for (uint256 i = 0; i < 3; ++i) {
            sumWei += rewards.seatOf(taskId, i).stakeWei;
        }
    }

    function _votes(uint32[] memory scores) private pure returns (Vote[] memory votes) {
        votes = new Vote[](3);
        for (uint256 i = 0; i < 3; ++i) {
            votes[i] = Vote(scores, true, "evidence");
        }
    }
}
