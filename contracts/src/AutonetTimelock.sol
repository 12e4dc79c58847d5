// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";

/// @title AutonetTimelock
/// @notice Owns every contract of Autonet and holds the treasury. What the DAO decided waits here before it happens.
/// @dev The DAO creates it and alone may propose, cancel and execute. It has no administrator but itself, so that there
/// was never a key that could do more.
contract AutonetTimelock is TimelockController {
    constructor(uint256 minDelaySeconds)
        TimelockController(minDelaySeconds, _only(msg.sender), _only(msg.sender), address(0))
    {}

    /// @notice Delegates the treasury's votes to the token, which never votes, so that the DAO can look up how much of the
    /// supply could not vote at a past time. Only the DAO.
    function abstain(IVotes token) external onlyRole(PROPOSER_ROLE) {
        token.delegate(address(token));
    }

    function _only(address account) private pure returns (address[] memory accounts) {
        accounts = new address[](1);
        accounts[0] = account;
    }
}
