// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IAnchorBridge} from "./interfaces/IAnchorBridge.sol";
import {AnchorTags} from "./libraries/AnchorTags.sol";
import {RoundRecord} from "./types/Anchor.sol";

/// @title RoundRegistry
/// @notice Final rounds of the cluster, each proved against a final checkpoint. It has no owner and holds no money.
contract RoundRegistry {
    /// @notice The bridge whose checkpoints prove the rounds.
    IAnchorBridge public immutable bridge;

    /// @notice The model that a round produced; zero if the round is not recorded.
    mapping(bytes32 project => mapping(uint64 round => bytes32 model)) public modelOf;
    /// @notice The total pay of a project's recorded rounds.
    mapping(bytes32 project => uint256 amountWei) public paidWei;
    /// @notice The highest recorded round of a project.
    mapping(bytes32 project => uint64 round) public latestRound;

    /// @notice A round was recorded.
    event RoundRecorded(
        bytes32 indexed project,
        uint64 indexed round,
        bytes32 baseModel,
        bytes32 model,
        uint256 paidWei,
        uint256 slashedWei
    );

    /// @notice Each round is recorded once, even if the tree lists it twice.
    error RoundAlreadyRecorded(bytes32 project, uint64 round);
    /// @notice The checkpoint of `epoch` is not final, or the path does not lead to its root.
    error RoundProofInvalid(uint64 epoch);
    /// @notice A recorded round has a model.
    error ModelZero();

    constructor(IAnchorBridge bridge_) {
        bridge = bridge_;
    }

    /// @notice Records a round. Anyone may bring the proof, and rounds may come in any order.
    /// @param epoch of a final checkpoint
    /// @param treeSize the number of leaves in its tree
    /// @param path the siblings from the leaf up
    function recordRound(uint64 epoch, RoundRecord calldata round, uint256 treeSize, bytes32[] calldata path) external {
        if (round.model == 0) revert ModelZero();
        if (isRecorded(round.project, round.round)) revert RoundAlreadyRecorded(round.project, round.round);
        if (!bridge.proves(epoch, roundLeaf(round), round.index, treeSize, path)) revert RoundProofInvalid(epoch);
        modelOf[round.project][round.round] = round.model;
        paidWei[round.project] += round.paidWei;
        if (round.round > latestRound[round.project]) latestRound[round.project] = round.round;
        emit RoundRecorded(round.project, round.round, round.baseModel, round.model, round.paidWei, round.slashedWei);
    }

    /// @notice Whether the round is recorded.
    function isRecorded(bytes32 project, uint64 round) public view returns (bool) {
        return modelOf[project][round] != 0;
    }

    /// @notice The unhashed leaf: a tag and the seven fields. Its 256 bytes cannot be taken for a withdrawal's 192.
    function roundLeaf(RoundRecord calldata round) public pure returns (bytes memory) {
        return abi.encode(AnchorTags.ROUND, round);
    }
}
