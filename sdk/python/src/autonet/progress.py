"""Shows the program's progress in a terminal, a notebook or a log."""

import shutil
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Literal

LOG_SECONDS = 10


@dataclass(frozen=True)
class Progress:
    """A line of output that stays, or the current activity, which replaces the previous one."""

    type: Literal["line", "status"]
    text: str


Listener = Callable[[Progress], object]


def listener(progress: bool | Listener) -> Listener:
    if callable(progress):
        return progress
    if not progress or sys.stderr is None:
        return lambda event: None
    ipython = sys.modules.get("IPython")
    if ipython and hasattr(ipython.get_ipython(), "kernel"):
        return _Notebook(sys.modules["IPython.display"].DisplayHandle())
    return _Terminal() if sys.stderr.isatty() else _Log()


class _Log:
    """Writes every line, and the status after a silence."""

    def __init__(self) -> None:
        self._written = time.monotonic()

    def __call__(self, event: Progress) -> None:
        if event.type == "line" or (event.text and time.monotonic() - self._written >= LOG_SECONDS):
            self._written = time.monotonic()
            _write(("" if event.type == "line" else "... ") + event.text + "\n")


def _fit(status: str, width: int) -> str:
    """Cuts a status to one row, but keeps a count and time left at its end."""
    end = "..." + status.rpartition(":")[2]
    if status.endswith(" left") and len(end) < width < len(status):
        return status[: width - len(end)] + end
    return status[:width]


def _write(text: str) -> None:
    sys.stderr.write(text)
    sys.stderr.flush()


class _Terminal:
    """Keeps the status in the last row. It is cut to the row's width, so that it can be erased."""

    def __init__(self) -> None:
        self._status = ""

    def __call__(self, event: Progress) -> None:
        # The classic Windows console prints escape sequences as text.
        erase = " " * len(self._status) + "\r" if sys.platform == "win32" else "\x1b[2K"
        if event.type == "status":
            self._status = _fit(event.text, shutil.get_terminal_size().columns - 1)
        _write("\r" + erase + (event.text + "\n" if event.type == "line" else "") + self._status)


class _Notebook:
    """Updates one output of the cell."""

    def __init__(self, handle: Any) -> None:
        self._handle = handle
        self._lines: list[str] = []
        self._status = ""
        self._shown = ""

    def __call__(self, event: Progress) -> None:
        if event.type == "line":
            self._lines.append(event.text)
        else:
            self._status = event.text
        text = "\n".join([*self._lines, self._status])
        if text.strip() and text != self._shown:
            show = self._handle.update if self._shown else self._handle.display
            show({"text/plain": text}, raw=True)
            self._shown = text
