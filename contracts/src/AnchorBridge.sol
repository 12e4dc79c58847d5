// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {BitMaps} from "@openzeppelin/contracts/utils/structs/BitMaps.sol";
import {CheckpointChain} from "./CheckpointChain.sol";
import {IAnchorBridge} from "./interfaces/IAnchorBridge.sol";
import {IParticipantStaking} from "./interfaces/IParticipantStaking.sol";
import {AnchorTags} from "./libraries/AnchorTags.sol";
import {MerkleSha256} from "./libraries/MerkleSha256.sol";
import {Checkpoint, CheckpointRecord, Deposit, Withdrawal} from "./types/Anchor.sol";
import {Seat} from "./types/Committee.sol";

/// @title AnchorBridge
/// @notice Holds deposits, and pays withdrawals and exits against final checkpoints. See `IAnchorBridge`.
/// @dev Every payment goes through `_pay`, so no more of an asset leaves than was deposited.
contract AnchorBridge is CheckpointChain, ReentrancyGuardTransient {
    using BitMaps for BitMaps.BitMap;
    using SafeERC20 for IERC20;

    /// @notice The number of the next deposit.
    uint64 public nextDeposit;
    /// @notice Once closed: deposits from this number on are refundable.
    uint64 public creditedDeposits;
    uint64 private _firstDepositAt;
    /// @notice Once closed: the root over the balances that `exit` pays.
    bytes32 public exitRoot;
    /// @notice What is deposited of an asset and not paid out.
    mapping(address asset => uint256 amount) public held;
    /// @notice The smallest deposit of an asset; 0: not accepted.
    mapping(address asset => uint128 minimum) public depositMinimum;
    /// @notice Every deposit, by number.
    mapping(uint64 number => Deposit) public deposits;

    BitMaps.BitMap private _withdrawn;
    BitMaps.BitMap private _exited;

    /// @param genesis epoch 0, final from the start; its epoch and parent must be zero
    /// @param seats the first committee
    constructor(
        address owner_,
        IParticipantStaking staking_,
        uint64 challengeSeconds_,
        uint64 silenceSeconds_,
        Checkpoint memory genesis,
        Seat[] memory seats
    ) CheckpointChain(owner_, staking_, challengeSeconds_, silenceSeconds_, genesis, seats) {}

    // ---------------------------------------------------------------- money

    /// @inheritdoc IAnchorBridge
    function deposit(address asset, uint256 amount, bytes32 identity) external nonReentrant returns (uint64 number) {
        _requireOperating();
        uint256 minimum = depositMinimum[asset];
        if (minimum == 0 || amount < minimum) revert DepositTooSmall(asset, amount, minimum);
        if (amount > type(uint128).max) revert DepositTooLarge(amount);
        if (identity == 0) revert IdentityZero();
        number = nextDeposit++;
        if (number == 0) _firstDepositAt = uint64(block.timestamp);
        deposits[number] = Deposit(msg.sender, false, asset, uint128(amount));
        held[asset] += amount;
        uint256 before = IERC20(asset).balanceOf(address(this));
        IERC20(asset).safeTransferFrom(msg.sender, address(this), amount);
        uint256 received = IERC20(asset).balanceOf(address(this)) - before;
        if (received != amount) revert TransferInexact(asset, received, amount);
        emit Deposited(number, identity, asset, msg.sender, amount);
    }

    /// @inheritdoc IAnchorBridge
    function withdraw(uint64 epoch, Withdrawal calldata withdrawal, uint256 treeSize, bytes32[] calldata path)
        external
        nonReentrant
    {
        if (epoch > lastFinalEpoch) revert CheckpointNotFinal(epoch);
        if (withdrawal.chainId != block.chainid || withdrawal.bridge != address(this)) {
            revert WithdrawalForeign(withdrawal.chainId, withdrawal.bridge);
        }
        if (_withdrawn.get(withdrawal.index)) revert AlreadyWithdrawn(withdrawal.index);
        bytes32 root = _recordAt(epoch).withdrawalRoot;
        if (!MerkleSha256.includes(withdrawalLeaf(withdrawal), withdrawal.index, treeSize, path, root)) {
            revert WithdrawalProofInvalid(root);
        }
        _withdrawn.set(withdrawal.index);
        _pay(withdrawal.asset, withdrawal.recipient, withdrawal.amount);
        emit Withdrawn(withdrawal.index, withdrawal.recipient, withdrawal.asset, withdrawal.amount);
    }

    /// @inheritdoc IAnchorBridge
    function setDepositMinimum(address asset, uint128 minimum) external onlyOwner {
        depositMinimum[asset] = minimum;
        emit DepositMinimumSet(asset, minimum);
    }

    // ---------------------------------------------------------------- exit

    /// @inheritdoc IAnchorBridge
    function close(bytes32 certificateId, bytes32 exitRoot_, uint64 credited) external {
        if (closed) revert BridgeClosed();
        if (block.timestamp <= closableAfter()) revert CloseTooEarly(closableAfter());
        uint64 epoch = lastFinalEpoch;
        CheckpointRecord storage next = _recordAt(epoch + 1);
        if (epoch < lastEpoch && next.openChallenges == 0 && block.timestamp > _challengeableUntil(next)) {
            revert FinalizeFirst(epoch + 1);
        }
        if (epoch != 0) {
            bytes32 given = batchHashOf(certificateId, exitRoot_, credited);
            bytes32 expected = _recordAt(epoch).batchHash;
            if (given != expected) revert BatchMismatch(given, expected);
            exitRoot = exitRoot_;
            creditedDeposits = credited;
        }
        closed = true;
        emit Closed(epoch, exitRoot, creditedDeposits);
    }

    /// @inheritdoc IAnchorBridge
    function exit(uint64 index, address recipient, uint256 amount, uint256 treeSize, bytes32[] calldata path)
        external
        nonReentrant
    {
        if (!closed) revert BridgeNotClosed();
        if (_exited.get(index)) revert AlreadyExited(index);
        if (!MerkleSha256.includes(exitLeaf(index, recipient, amount), index, treeSize, path, exitRoot)) {
            revert ExitProofInvalid(exitRoot);
        }
        _exited.set(index);
        _pay(address(staking.token()), recipient, amount);
        emit Exited(index, recipient, amount);
    }

    /// @inheritdoc IAnchorBridge
    function refundDeposit(uint64 number) external nonReentrant {
        if (!closed) revert BridgeNotClosed();
        Deposit storage made = deposits[number];
        if (number < creditedDeposits || number >= nextDeposit || made.refunded) revert DepositNotRefundable(number);
        made.refunded = true;
        _pay(made.asset, made.from, made.amount);
        emit DepositRefunded(number, made.from, made.amount);
    }

    // ---------------------------------------------------------------- views

    /// @inheritdoc IAnchorBridge
    function isWithdrawn(uint64 index) external view returns (bool) {
        return _withdrawn.get(index);
    }

    /// @inheritdoc IAnchorBridge
    function hasExited(uint64 index) external view returns (bool) {
        return _exited.get(index);
    }

    /// @inheritdoc IAnchorBridge
    function closableAfter() public view returns (uint64) {
        if (nextDeposit == 0) return type(uint64).max;
        uint64 acceptedAt = _recordAt(lastFinalEpoch).acceptedAt;
        return (acceptedAt > _firstDepositAt ? acceptedAt : _firstDepositAt) + 2 * silenceSeconds;
    }

    /// @inheritdoc IAnchorBridge
    function exitLeaf(uint64 index, address recipient, uint256 amount) public view returns (bytes32) {
        return MerkleSha256.leafHash(abi.encode(index, block.chainid, address(this), recipient, amount));
    }

    /// @inheritdoc IAnchorBridge
    function batchHashOf(bytes32 certificateId, bytes32 exitRoot_, uint64 credited) public pure returns (bytes32) {
        return sha256(abi.encode(AnchorTags.BATCH, certificateId, exitRoot_, credited));
    }

    /// @inheritdoc IAnchorBridge
    function withdrawalLeaf(Withdrawal calldata withdrawal) public pure returns (bytes32) {
        return MerkleSha256.leafHash(
            abi.encode(
                uint256(withdrawal.index),
                withdrawal.chainId,
                withdrawal.bridge,
                withdrawal.recipient,
                withdrawal.asset,
                withdrawal.amount
            )
        );
    }

    function _pay(address asset, address recipient, uint256 amount) private {
        uint256 available = held[asset];
        if (amount > available) revert DepositsExceeded(asset, amount, available);
        held[asset] = available - amount;
        IERC20(asset).safeTransfer(recipient, amount);
    }
}
