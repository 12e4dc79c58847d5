// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {IParticipantStaking} from "./interfaces/IParticipantStaking.sol";
import {IRoster} from "./interfaces/IRoster.sol";
import {Draw} from "./libraries/Draw.sol";
import {Role} from "./types/Staking.sol";

/// @title Roster
/// @notice Who is ready to serve a project, and draws among them. See `IRoster`.
/// @dev A drawn member whose stake covers less than 90 % of its weight is passed over and weighed again.
abstract contract Roster is IRoster {
    using Draw for Draw.Tree;
    using SafeCast for uint256;

    /// @notice How many members with a stale weight one draw passes over; `refresh` clears more.
    uint256 public constant MAX_PASSED_OVER = 16;

    struct Members {
        Draw.Tree tree;
        address[] accounts;
        mapping(address account => Member) byAccount;
    }

    /// @notice The stakes.
    IParticipantStaking public immutable staking;

    mapping(address project => mapping(Role role => Members)) private _rosters;

    constructor(IParticipantStaking staking_) {
        staking = staking_;
    }

    /// @inheritdoc IRoster
    function enroll(address project, Role role, uint16 capacity) external {
        if (capacity == 0 || (role != Role.Solver && capacity != 1)) revert CapacityInvalid(capacity);
        _requireOpen(project, role);
        if (staking.eligibleStake(msg.sender, role) == 0) revert StakeTooLow(msg.sender, role);
        Members storage members = _rosters[project][role];
        Member storage m = members.byAccount[msg.sender];
        if (m.place == 0) {
            members.accounts.push(msg.sender);
            members.tree.add(0);
            m.place = members.accounts.length.toUint32();
        }
        m.capacity = capacity;
        m.enrolled = true;
        emit Enrolled(project, role, msg.sender, m.place - 1, capacity);
        _weigh(project, role, msg.sender);
    }

    /// @inheritdoc IRoster
    function resign(address project, Role role) external {
        _requireOpen(project, role);
        Member storage m = _rosters[project][role].byAccount[msg.sender];
        if (!m.enrolled) revert NotEnrolled(msg.sender, role);
        m.enrolled = false;
        emit Resigned(project, role, msg.sender);
        _weigh(project, role, msg.sender);
    }

    /// @inheritdoc IRoster
    function refresh(address project, Role role, address account) external {
        _requireOpen(project, role);
        if (_rosters[project][role].byAccount[account].place == 0) revert NotEnrolled(account, role);
        _weigh(project, role, account);
    }

    /// @inheritdoc IRoster
    function member(address project, Role role, address account) external view returns (Member memory) {
        return _rosters[project][role].byAccount[account];
    }

    /// @inheritdoc IRoster
    function memberAt(address project, Role role, uint256 place) external view returns (address) {
        return _rosters[project][role].accounts[place];
    }

    /// @inheritdoc IRoster
    function rosterOf(address project, Role role) external view returns (uint256 places, uint256 weightWei) {
        Members storage members = _rosters[project][role];
        return (members.accounts.length, members.tree.total());
    }

    /// @dev When the coordinators and aggregators of `project` were fixed for the draws of its task; 0 if they are not.
    function _lockedAt(address project) internal view virtual returns (uint256);

    /// @dev Draws at most `most` members with stake, none of `barred`.
    /// @return accounts who was drawn, in order
    /// @return stakesWei their stakes when the rosters were locked, or else now: a member that knows the seed cannot
    /// change the draw by staking or unbonding
    function _draw(address project, Role role, bytes32 seed, uint256 most, address[] memory barred)
        internal
        returns (address[] memory accounts, uint96[] memory stakesWei)
    {
        Members storage members = _rosters[project][role];
        Draw.Taken memory taken = members.tree.open(seed, most + barred.length + MAX_PASSED_OVER);
        for (uint256 i = 0; i < barred.length; ++i) {
            Member storage m = members.byAccount[barred[i]];
            if (m.place != 0) members.tree.exclude(taken, m.place - 1, m.weightWei);
        }
        address[] memory passed;
        (accounts, stakesWei, passed) = _take(project, role, taken, most);
        // Only now: a weight that changed during the draw would move the line under it.
        for (uint256 i = 0; i < passed.length; ++i) {
            _weigh(project, role, passed[i]);
        }
    }

    /// @dev A member took up a task.
    function _occupy(address project, Role role, address account) internal returns (uint32 place) {
        Member storage m = _rosters[project][role].byAccount[account];
        m.busy += 1;
        if (m.busy == m.capacity) _weigh(project, role, account);
        return m.place - 1;
    }

    /// @dev A member's task ended.
    function _release(address project, Role role, address account) internal {
        Member storage m = _rosters[project][role].byAccount[account];
        m.busy -= 1;
        if (m.weightWei == 0) _weigh(project, role, account);
    }

    function _take(address project, Role role, Draw.Taken memory taken, uint256 most)
        private
        view
        returns (address[] memory accounts, uint96[] memory stakesWei, address[] memory passed)
    {
        accounts = new address[](most);
        stakesWei = new uint96[](most);
        passed = new address[](MAX_PASSED_OVER);
        uint256 passedCount = 0;
        uint256 drawn = 0;
        while (drawn < most && taken.leftWei != 0 && passedCount < MAX_PASSED_OVER) {
            (address account, uint96 stakeWei) = _next(project, role, taken);
            if (stakeWei == 0) {
                passed[passedCount++] = account;
            } else {
                accounts[drawn] = account;
                stakesWei[drawn++] = stakeWei;
            }
        }
        // Cutting arrays in memory short is safe: their tails are merely not used.
        assembly ("memory-safe") {
            mstore(accounts, drawn)
            mstore(stakesWei, drawn)
            mstore(passed, passedCount)
        }
    }

    /// @dev Draws one member. Its stake is given as 0 if its weight is stale.
    function _next(address project, Role role, Draw.Taken memory taken) private view returns (address, uint96) {
        Members storage members = _rosters[project][role];
        (uint256 place, uint256 weightWei) = members.tree.next(taken);
        address account = members.accounts[place];
        uint256 lockedAt = _lockedAt(project);
        uint256 stakeWei =
            lockedAt == 0 ? staking.eligibleStake(account, role) : staking.pastStake(account, role, uint48(lockedAt));
        return (account, stakeWei * 10 < weightWei * 9 ? 0 : stakeWei.toUint96());
    }

    function _isEnrolled(address project, Role role, address account) internal view returns (bool) {
        return _rosters[project][role].byAccount[account].enrolled;
    }

    /// @dev Sets the weight to what it should be now: the stake, or nothing for who left, is full, or lacks stake.
    function _weigh(address project, Role role, address account) private {
        Members storage members = _rosters[project][role];
        Member storage m = members.byAccount[account];
        uint256 newWei = m.enrolled && m.busy < m.capacity ? staking.eligibleStake(account, role) : 0;
        uint256 oldWei = m.weightWei;
        if (newWei == oldWei) return;
        m.weightWei = newWei.toUint96();
        members.tree.set(m.place - 1, oldWei, newWei);
        emit WeightSet(project, role, account, newWei);
    }

    function _requireOpen(address project, Role role) private view {
        if (role >= Role.Coordinator && _lockedAt(project) != 0) revert RosterLocked(project);
    }
}
