"""The exception and the warning of this package."""

import re
import sys
import warnings
from types import FrameType


class AutonetError(Exception):
    """A failure with a stable code, such as INSUFFICIENT_FUNDS. Its text is "CODE: cause; remedy"."""

    def __init__(self, code: str, detail: str, transient: bool = False) -> None:
        super().__init__(code, detail)
        self.code = code
        self.detail = detail
        self.transient = transient

    def __str__(self) -> str:
        return f"{self.code}: {self.detail}"


class AutonetWarning(UserWarning):
    """A warning of the autonet program about the data or the trained model."""


def parse_error(text: str, default_code: str, transient: bool = False) -> AutonetError:
    match = re.fullmatch(r"([A-Z][A-Z0-9_]+): (.*)", text, re.DOTALL)
    return AutonetError(match[1], match[2], transient) if match else AutonetError(default_code, text, transient)


def warn(message: str) -> None:
    """Issues an AutonetWarning at the first caller outside this package."""
    level = 1
    frame: FrameType | None = sys._getframe()
    while frame and frame.f_globals.get("__package__") == __package__:
        frame, level = frame.f_back, level + 1
    warnings.warn(message, AutonetWarning, stacklevel=level)
