"""Amounts are integers in units of 10^-18 ATN."""

import re

from .errors import AutonetError


def atn(amount: str | int) -> int:
    """Converts an amount such as "1.5" exactly."""
    match = re.fullmatch(r"([0-9]+)(?:\.([0-9]{1,18}))?", str(amount))
    if not match:
        raise AutonetError("AMOUNT_INVALID", f"{amount!r} is not an amount; write it like 1.5, with up to 18 decimals")
    return int(match[1] + (match[2] or "").ljust(18, "0"))


def format_atn(units: int) -> str:
    whole, fraction = divmod(abs(units), 10**18)
    return ("-" if units < 0 else "") + f"{whole}.{fraction:018}".rstrip("0").rstrip(".")
