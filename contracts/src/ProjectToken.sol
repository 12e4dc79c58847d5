// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IProjectToken} from "./interfaces/IProjectToken.sol";
import {Vesting} from "./libraries/Vesting.sol";

/// @title ProjectToken
/// @notice A project's token, whose holders share its income. See `IProjectToken`.
/// @dev Income per token is summed up in one number; every change of a balance first books what the old balance earned.
/// What rounding leaves over joins the next distribution.
contract ProjectToken is IProjectToken, ERC20, ERC20Permit, ReentrancyGuardTransient {
    using SafeERC20 for IERC20;
    using Vesting for Vesting.Schedule;

    /// @notice Income reaches the holders over this time, so that holding tokens for one transaction earns nothing.
    uint64 public constant STREAM_SECONDS = 7 days;
    uint256 private constant SCALE = 1 << 96;

    /// @notice The project that issues the token.
    address public immutable project;
    /// @inheritdoc IProjectToken
    IERC20 public immutable income;

    uint256 private _perToken;
    /// @dev Income that `_perToken` does not include yet.
    uint256 private _unassignedWei;
    /// @dev Income that was counted and is not claimed yet.
    uint256 private _heldWei;
    Vesting.Schedule private _stream;
    mapping(address holder => uint256) private _bookedAt;
    mapping(address holder => uint256) private _bookedWei;

    constructor(string memory name_, string memory symbol_, IERC20 income_)
        ERC20(name_, symbol_)
        ERC20Permit(name_)
    {
        project = msg.sender;
        income = income_;
    }

    modifier onlyProject() {
        if (msg.sender != project) revert NotProject(msg.sender);
        _;
    }

    /// @inheritdoc IProjectToken
    function mint(address to, uint256 amount) external onlyProject {
        _mint(to, amount);
    }

    /// @inheritdoc IProjectToken
    function burn(address from, uint256 amount) external onlyProject {
        _burn(from, amount);
    }

    /// @inheritdoc IProjectToken
    function distribute(uint256 amountWei) external onlyProject {
        if (totalSupply() == 0) revert NoHolders();
        _addIncome(amountWei);
        income.safeTransferFrom(msg.sender, address(this), amountWei);
    }

    /// @inheritdoc IProjectToken
    function sync() external nonReentrant {
        uint256 amountWei = unsyncedWei();
        if (amountWei != 0) _addIncome(amountWei);
    }

    /// @inheritdoc IProjectToken
    function claim() external nonReentrant returns (uint256 amountWei) {
        _assign();
        _book(msg.sender);
        amountWei = _bookedWei[msg.sender];
        if (amountWei == 0) revert NothingToClaim(msg.sender);
        _bookedWei[msg.sender] = 0;
        _heldWei -= amountWei;
        emit Claimed(msg.sender, amountWei);
        income.safeTransfer(msg.sender, amountWei);
    }

    /// @inheritdoc IProjectToken
    function claimable(address holder) external view returns (uint256) {
        return _bookedWei[holder] + _earned(holder, _perToken + _releasedPerToken());
    }

    /// @inheritdoc IProjectToken
    function unsyncedWei() public view returns (uint256) {
        return totalSupply() == 0 ? 0 : income.balanceOf(address(this)) - _heldWei;
    }

    function _update(address from, address to, uint256 value) internal override {
        _assign();
        if (from != address(0)) _book(from);
        if (to != address(0)) _book(to);
        super._update(from, to, value);
    }

    function _addIncome(uint256 amountWei) private {
        _heldWei += amountWei;
        _unassignedWei += amountWei;
        _stream.add(amountWei, STREAM_SECONDS);
        emit Distributed(amountWei);
    }

    function _assign() private {
        uint256 perToken = _releasedPerToken();
        _perToken += perToken;
        _unassignedWei -= Math.mulDiv(perToken, totalSupply(), SCALE, Math.Rounding.Ceil);
    }

    function _releasedPerToken() private view returns (uint256) {
        uint256 supply = totalSupply();
        return supply == 0 ? 0 : Math.mulDiv(_unassignedWei - _stream.locked(), SCALE, supply);
    }

    function _book(address holder) private {
        uint256 earnedWei = _earned(holder, _perToken);
        if (earnedWei != 0) _bookedWei[holder] += earnedWei;
        _bookedAt[holder] = _perToken;
    }

    function _earned(address holder, uint256 perToken) private view returns (uint256) {
        return Math.mulDiv(balanceOf(holder), perToken - _bookedAt[holder], SCALE);
    }
}
