// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

/// @title Vesting
/// @notice An amount that is released linearly. An addition starts the period again, also for what is still locked.
library Vesting {
    struct Schedule {
        uint128 amountWei;
        uint64 endsAt;
        uint64 periodSeconds;
    }

    /// @notice Locks `amountWei` more.
    function add(Schedule storage self, uint256 amountWei, uint64 periodSeconds) internal {
        self.amountWei = SafeCast.toUint128(locked(self) + amountWei);
        self.endsAt = uint64(block.timestamp) + periodSeconds;
        self.periodSeconds = periodSeconds;
    }

    /// @notice Takes `amountWei`, which is not zero, out of what is locked. The rest keeps its end.
    function remove(Schedule storage self, uint256 amountWei) internal {
        self.amountWei = SafeCast.toUint128(locked(self) - amountWei);
        self.periodSeconds = self.endsAt - uint64(block.timestamp);
    }

    /// @notice What is not released yet.
    function locked(Schedule storage self) internal view returns (uint256) {
        if (block.timestamp >= self.endsAt) return 0;
        return self.amountWei * (self.endsAt - block.timestamp) / self.periodSeconds;
    }
}
