// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {AnchorBridge} from "./AnchorBridge.sol";
import {Project, ProjectTerms} from "./Project.sol";
import {RoundRegistry} from "./RoundRegistry.sol";
import {ModelCertificate} from "./types/Tasks.sol";

/// @title BoundProject
/// @notice A project that is trained in the cluster. Its escrow crosses the bridge only as fast as recorded rounds spend
/// it, and its mature model is that of a recorded round: `setMatureModel` takes the round's number as the task id.
/// @dev An owner can inflate recorded pay by paying itself, so at most one advance is forwarded per challenge window.
contract BoundProject is Project {
    using SafeERC20 for IERC20;

    /// @notice Where the project's rounds are recorded.
    RoundRegistry public immutable registry;
    /// @notice The bridge to the cluster.
    AnchorBridge public immutable bridge;
    /// @notice The project's id in the cluster.
    bytes32 public immutable clusterProject;
    /// @notice The account in the cluster that receives what is forwarded.
    bytes32 public immutable escrowIdentity;
    /// @notice How far forwarding may run ahead of recorded pay.
    uint256 public immutable advanceWei;
    uint256 private immutable _paidBeforeWei;

    /// @notice The total forwarded so far.
    uint256 public forwardedWei;
    uint256 private _windowEndsAt;
    uint256 private _windowWei;

    /// @notice `amountWei` went to the cluster as the bridge's deposit number `deposit`.
    event Forwarded(uint64 indexed deposit, uint256 amountWei);
    /// @notice `holder` burned `tokens` for its share of the escrow.
    event Redeemed(address indexed holder, uint256 tokens, uint256 amountWei);

    /// @notice The cluster project, the escrow identity or the advance is zero.
    error BindingInvalid();
    /// @notice The escrow is empty or the advance is used up: record rounds, or wait for the next window.
    error NothingToForward();
    /// @notice The round is not recorded, or produced another model.
    error ModelNotRecorded(bytes32 round, bytes32 blobId);
    /// @notice A bound project plays no rounds on the chain.
    error ProjectIsBound();
    /// @notice The bridge is closed, so the project takes no investments.
    error BridgeClosed();
    /// @notice Tokens are redeemed only after the bridge has closed.
    error BridgeNotClosed();

    constructor(
        ProjectTerms memory terms,
        RoundRegistry registry_,
        bytes32 clusterProject_,
        bytes32 escrowIdentity_,
        uint256 advanceWei_
    ) Project(terms) {
        if (clusterProject_ == 0 || escrowIdentity_ == 0 || advanceWei_ == 0) revert BindingInvalid();
        registry = registry_;
        bridge = AnchorBridge(address(registry_.bridge()));
        clusterProject = clusterProject_;
        escrowIdentity = escrowIdentity_;
        advanceWei = advanceWei_;
        _paidBeforeWei = registry_.paidWei(clusterProject_);
    }

    /// @notice Deposits `forwardableWei` in the bridge for the cluster's escrow. Anyone.
    function forward() external nonReentrant returns (uint256 amountWei) {
        amountWei = forwardableWei();
        if (amountWei == 0) revert NothingToForward();
        if (block.timestamp >= _windowEndsAt) {
            _windowEndsAt = block.timestamp + bridge.challengeSeconds();
            _windowWei = 0;
        }
        _windowWei += amountWei;
        forwardedWei += amountWei;
        atn.forceApprove(address(bridge), amountWei);
        emit Forwarded(bridge.deposit(address(atn), amountWei, escrowIdentity), amountWei);
    }

    /// @notice After the bridge has closed, burns the caller's tokens for their share of the escrow. Have the bridge
    /// refund the project's uncredited deposits first.
    function redeem() external nonReentrant returns (uint256 amountWei) {
        if (!bridge.closed()) revert BridgeNotClosed();
        uint256 tokens = token.balanceOf(msg.sender);
        if (tokens == 0) revert NothingOwed(msg.sender);
        amountWei = Math.mulDiv(escrowWei(), tokens, token.totalSupply());
        emit Redeemed(msg.sender, tokens, amountWei);
        token.burn(msg.sender, tokens);
        atn.safeTransfer(msg.sender, amountWei);
    }

    /// @notice What `forward` would deposit now.
    function forwardableWei() public view returns (uint256) {
        uint256 allowedWei = advanceWei + registry.paidWei(clusterProject) - _paidBeforeWei - forwardedWei;
        uint256 windowLeftWei = block.timestamp >= _windowEndsAt ? advanceWei : advanceWei - _windowWei;
        return Math.min(escrowWei(), Math.min(allowedWei, windowLeftWei));
    }

    function _acceptInvestment(uint256) internal view override {
        if (bridge.closed()) revert BridgeClosed();
    }

    function _requireMature(uint64, bytes32 blobId, bytes32 round, ModelCertificate calldata) internal view override {
        if (blobId == 0 || registry.modelOf(clusterProject, SafeCast.toUint64(uint256(round))) != blobId) {
            revert ModelNotRecorded(round, blobId);
        }
    }

    /// @notice Refused: the rounds are played in the cluster.
    function openRound(bytes32) external pure override returns (uint256, uint8, uint8) {
        revert ProjectIsBound();
    }
}
