"""Runs the JVM on Windows, which has no exec, and where Java reads its command line in the ANSI code page."""

import ctypes
import os
import signal
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from ctypes import wintypes
from pathlib import Path
from urllib.parse import quote

from . import LaunchError

assert sys.platform == "win32"

STD_OUTPUT_HANDLE = -11
ENABLE_VIRTUAL_TERMINAL_PROCESSING = 4
CP_UTF8 = 65001
LONGEST_PATH = 32_768

_kernel = ctypes.WinDLL("kernel32")
_kernel.GetStdHandle.restype = wintypes.HANDLE


def lower_priority() -> None:
    """Gives this process BELOW_NORMAL_PRIORITY_CLASS, which its children inherit. The handle -1 is its own."""
    _kernel.SetPriorityClass(wintypes.HANDLE(-1), subprocess.BELOW_NORMAL_PRIORITY_CLASS)


def java_path(folder: Path) -> str:
    """A name of an existing folder that the code page can spell: its own, or its 8.3 name."""
    short = ctypes.create_unicode_buffer(LONGEST_PATH)
    _kernel.GetShortPathNameW(str(folder), short, len(short))
    for name in filter(None, (str(folder), short.value)):
        with suppress(UnicodeEncodeError):
            name.encode("mbcs")
            return name
    raise LaunchError(
        f"PATH_UNUSABLE: Java cannot load from {folder}, whose name has letters outside this system's code page; "
        "use a folder such as C:\\autonet"
    )


@contextmanager
def console() -> Iterator[bool]:
    """Switches the console to UTF-8 for a while. Tells whether standard output takes escape sequences."""
    with ExitStack() as restore:
        if (os.isatty(1) or os.isatty(2)) and (page := _kernel.GetConsoleOutputCP()):
            _kernel.SetConsoleOutputCP(CP_UTF8)
            restore.callback(_kernel.SetConsoleOutputCP, page)
        output, mode = wintypes.HANDLE(_kernel.GetStdHandle(STD_OUTPUT_HANDLE)), wintypes.DWORD()
        if _kernel.GetConsoleMode(output, ctypes.byref(mode)):
            restore.callback(_kernel.SetConsoleMode, output, mode)
            yield bool(_kernel.SetConsoleMode(output, mode.value | ENABLE_VIRTUAL_TERMINAL_PROCESSING))
        else:
            yield False


def run(
    java: Sequence[str], properties: Mapping[str, str], words: Sequence[str], environment: Mapping[str, str]
) -> int:
    """Returns the JVM's exit status. The JVM gets Ctrl-C from the console, and stops if this process is killed."""
    for number in (signal.SIGINT, signal.SIGBREAK):
        signal.signal(number, lambda *_: None)
    command = [
        *java,
        "-Dautonet.percent-encoded=true",
        f"-Dautonet.launcher={os.getpid()}",
        *(f"-D{name}={_encoded(value)}" for name, value in properties.items()),
        *map(_encoded, words),
    ]
    return subprocess.call(command, env=environment, stdin=sys.stdin, stdout=sys.stdout, stderr=sys.stderr)


def _encoded(word: str) -> str:
    return quote(word, safe="", errors="replace")
