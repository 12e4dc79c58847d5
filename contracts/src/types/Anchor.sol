// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice What a committee certifies about the log at the end of one epoch.
/// @param epoch number of the epoch; the first is 1, and each follows the one before
/// @param parent id of the checkpoint before it
/// @param logRoot root over the heads of all logs
/// @param stateRoot root over the state of all processes
/// @param withdrawalRoot RFC 6962 SHA-256 root over all withdrawals and round records so far
/// @param batchHash commitment to the cluster's certificate, the exit root and the credited deposits: see `batchHashOf`
struct Checkpoint {
    uint64 epoch;
    bytes32 parent;
    bytes32 logRoot;
    bytes32 stateRoot;
    bytes32 withdrawalRoot;
    bytes32 batchHash;
}

/// @notice Where a checkpoint stands.
enum CheckpointStatus {
    None,
    Pending,
    Challenged,
    Final,
    Rejected
}

/// @notice What the bridge keeps of an accepted checkpoint.
/// @param status Pending, Final or Rejected; Challenged is Pending with open challenges
/// @param epoch its epoch
/// @param acceptedAt when the certificate was accepted
/// @param openChallenges how many disputes about it are open
/// @param parent id of the checkpoint before it
/// @param withdrawalRoot against which withdrawals are proven
/// @param point commitment to the three roots: the state that a dispute ends in
/// @param batchHash as in the checkpoint
/// @param committee hash of the committee that certified it
/// @param signers which of its seats signed
struct CheckpointRecord {
    CheckpointStatus status;
    uint64 epoch;
    uint64 acceptedAt;
    uint32 openChallenges;
    bytes32 parent;
    bytes32 withdrawalRoot;
    bytes32 point;
    bytes32 batchHash;
    bytes32 committee;
    uint256 signers;
}

/// @notice One leaf of the withdrawal tree.
/// @param index position in the tree, counted over the life of the network
/// @param chainId the chain on which it may be paid
/// @param bridge the contract that may pay it
/// @param recipient who is paid
/// @param asset the token
/// @param amount how much, in its smallest unit
struct Withdrawal {
    uint64 index;
    uint256 chainId;
    address bridge;
    address recipient;
    address asset;
    uint256 amount;
}

/// @notice A deposit, kept so that it can be refunded if the bridge closes before the cluster credits it.
struct Deposit {
    address from;
    bool refunded;
    address asset;
    uint128 amount;
}

/// @notice A final round of the cluster: a leaf of the same tree as the withdrawals.
/// @param index position in the tree
/// @param project the project's id in the cluster
/// @param round the round's number
/// @param baseModel the model that the round started from
/// @param model the model that it produced
/// @param paidWei what this round paid
/// @param slashedWei what this round slashed
struct RoundRecord {
    uint64 index;
    bytes32 project;
    uint64 round;
    bytes32 baseModel;
    bytes32 model;
    uint256 paidWei;
    uint256 slashedWei;
}
