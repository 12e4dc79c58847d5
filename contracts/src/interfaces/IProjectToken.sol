// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @title IProjectToken
/// @notice A project's token. Income is streamed to its holders, each of which earns for the time that it holds the
/// token and keeps those earnings after a transfer.
interface IProjectToken is IERC20 {
    /// @notice `amountWei` of income were added for the holders.
    event Distributed(uint256 amountWei);
    /// @notice `holder` took its part.
    event Claimed(address indexed holder, uint256 amountWei);

    /// @notice `caller` is not the project.
    error NotProject(address caller);
    /// @notice Nobody holds the token: there is nobody to distribute to.
    error NoHolders();
    /// @notice There is nothing to claim.
    error NothingToClaim(address holder);

    /// @notice Creates tokens. Only the project.
    function mint(address to, uint256 amount) external;

    /// @notice Destroys tokens that their holder redeems. Only the project.
    function burn(address from, uint256 amount) external;

    /// @notice Takes income from the project and adds it to the stream. Only the project.
    function distribute(uint256 amountWei) external;

    /// @notice Adds `unsyncedWei` to the stream. Anyone.
    function sync() external;

    /// @notice Income that came by a plain transfer, such as a withdrawal from the bridge, and is not counted yet. It is 0
    /// while there are no holders.
    function unsyncedWei() external view returns (uint256);

    /// @notice Pays the caller its part of all income so far.
    function claim() external returns (uint256 amountWei);

    /// @notice What `holder` can claim.
    function claimable(address holder) external view returns (uint256);

    /// @notice What income is paid in.
    function income() external view returns (IERC20);
}
