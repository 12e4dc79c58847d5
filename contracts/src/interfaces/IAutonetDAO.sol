// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice How the DAO votes.
/// @param votingDelaySeconds time from a proposal to its vote
/// @param votingPeriodSeconds how long a vote runs
/// @param lateQuorumSeconds how long a vote still runs once its quorum is reached
/// @param timelockSeconds how long a decision waits before it happens
/// @param proposalThresholdWei votes that a proposer needs
/// @param quorumBps ten-thousandths of the supply that must vote for or abstain
struct DaoTerms {
    uint48 votingDelaySeconds;
    uint32 votingPeriodSeconds;
    uint48 lateQuorumSeconds;
    uint256 timelockSeconds;
    uint256 proposalThresholdWei;
    uint256 quorumBps;
}

/// @title IAutonetDAO
/// @notice What Autonet's DAO adds to an OpenZeppelin governor with timelock: proposals carry the verdict of the
/// constitution's judges, active stake votes too, and the constitution and the timelock change only with the votes of
/// 95 % of the supply outside the treasury.
interface IAutonetDAO {
    /// @notice The judges' opinion on the proposal has this hash.
    event VerdictAttached(uint256 indexed proposalId, bytes32 indexed verdict, bool amendment);
    /// @notice The constitution was amended.
    event ConstitutionAmended(bytes32 indexed previous, bytes32 indexed next);

    /// @notice A proposal needs the hash of a verdict: use `proposeWithVerdict`.
    error VerdictRequired();
    /// @notice The hash of a constitution is not zero and not the present one.
    error ConstitutionInvalid(bytes32 next);
    /// @notice `caller` may not connect the staking contract, or it is connected.
    error CannotConnect(address caller);

    /// @notice Proposes calls, with the hash of the judges' verdict on them. The verdict becomes part of the description
    /// and so of the proposal's id. If another account has proposed the same, `#proposer=` and the caller's address are
    /// appended to the description, as `ProposalCreated` shows.
    function proposeWithVerdict(
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas,
        string calldata description,
        bytes32 verdict
    ) external returns (uint256 proposalId);

    /// @notice Replaces the hash of the constitution. Only by a proposal that calls this directly and gets 95 % of the
    /// supply.
    function amendConstitution(bytes32 next) external;

    /// @notice The description with the verdict before it, whose keccak hash `queue` and `execute` ask for.
    function describe(string calldata description, bytes32 verdict) external pure returns (string memory);

    /// @notice The hash of the constitution.
    function constitution() external view returns (bytes32);

    /// @notice The verdict that a proposal carries.
    function verdictOf(uint256 proposalId) external view returns (bytes32);

    /// @notice Whether a proposal amends the constitution, or could replace the governor.
    function isAmendment(uint256 proposalId) external view returns (bool);
}
