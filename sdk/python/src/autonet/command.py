"""Runs the autonet program, and turns its output into results, progress, warnings and errors."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import warnings
from collections import deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from types import FrameType
from typing import Any

from .errors import AutonetError, AutonetWarning, parse_error
from .progress import Listener, Progress
from .staging import Staging

PathLike = str | os.PathLike[str]

# Time for the program to close its journal.
STOP_SECONDS = 30
KEPT_ERROR_LINES = 500
OUT_OF_MEMORY = 3

# Prefixes of the JVM's own lines, which look like error codes.
JVM_PREFIXES = ("WARNING:", "NOTE:", "SLF4J")


def find_program(program: PathLike | None = None) -> str:
    """The path of the launcher: the argument, else AUTONET_PROGRAM, else autonet on PATH."""
    named = os.fspath(program or os.environ.get("AUTONET_PROGRAM") or "autonet")
    path = os.path.expanduser(named)
    if found := shutil.which(path) or (os.path.isdir(path) and shutil.which(os.path.join(path, "autonet"))):
        return os.path.abspath(found)
    raise AutonetError(
        "PROGRAM_MISSING",
        f"the Autonet program '{named}' was not found; install Java 17 or newer, unpack the release archive "
        "autonet-VERSION.tar.gz (deploy/release builds it in a checkout), and add its folder to PATH, "
        "or set AUTONET_PROGRAM to its autonet script",
    )


def as_list(value: object) -> list[Any]:
    """The values of an option that may be repeated. Sets are sorted, so that the command is the same in each process."""
    if isinstance(value, set | frozenset):
        return sorted(value, key=str)
    if isinstance(value, Iterable) and not isinstance(value, str | bytes):
        return list(value)
    return [] if value is None else [value]


def flag(keyword: str) -> str:
    """The flag of a keyword: --learning-rate for learning_rate, and --from for from_."""
    return "--" + keyword.rstrip("_").replace("_", "-")


def _flags(program: str, command: str, options: Mapping[str, Any]) -> Iterator[str]:
    for keyword, values in options.items():
        for given in as_list(values):
            value = given.item() if getattr(given, "dtype", None) == "bool" else given
            if value is True:
                yield flag(keyword)
            elif value is False:
                _require_switch(program, command, flag(keyword))
            else:
                yield f"{flag(keyword)}={os.fspath(value) if isinstance(value, os.PathLike) else value}"


@cache
def _require_switch(program: str, command: str, name: str) -> None:
    """False leaves a flag out, so the program would not notice a wrong name such as forced_errors."""
    _execute([program, command, f"{name}=false", "--help"], {}, Staging(), lambda event: None)


def run(
    program: str,
    command: str,
    arguments: Sequence[str],
    options: Mapping[str, Any],
    staging: Staging,
    progress: Listener = lambda event: None,
    password: str | None = None,
) -> dict[str, Any]:
    """Runs a command with --json, and returns its result."""
    line = [program, command, "--json", *_flags(program, command, options), "--", *arguments]
    environment = {} if password is None else {"AUTONET_KEYSTORE_PASSWORD": password}
    output = _execute(line, environment, staging, progress)
    try:
        return dict(json.loads(staging.shorten(output)))
    except (TypeError, ValueError):
        raise AutonetError(
            "PROGRAM_FAILED", f"{program} printed no JSON result; check that it is the Autonet program"
        ) from None


def _execute(line: Sequence[str], environment: Mapping[str, str], staging: Staging, progress: Listener) -> str:
    if any("\0" in word for word in line):
        raise AutonetError("USAGE", "an option has a NUL character, which no command can take; remove it")
    errors: deque[str] = deque(maxlen=KEPT_ERROR_LINES)
    with tempfile.TemporaryFile() as output:
        try:
            child = subprocess.Popen(
                [word.encode("utf-8", "surrogateescape") for word in line],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.PIPE,
                pass_fds=staging.descriptors,
                env={**os.environ, **environment, "AUTONET_PROGRESS": "json", "LC_ALL": "C.UTF-8"},
            )
        except OSError as error:
            raise AutonetError("PROGRAM_FAILED", f"{line[0]} cannot be started; {error.strerror}") from error
        try:
            for raw in child.stderr or ():
                text = staging.shorten(raw.decode(errors="replace").rstrip("\n"))
                if not _relay(text, progress):
                    errors.append(text)
                    # Such as the launcher's build of a checkout.
                    progress(Progress("status", text))
            child.wait()
        finally:
            _stop(child)
            progress(Progress("status", ""))
        if child.returncode != 0:
            raise _failure(child.returncode, errors)
        output.seek(0)
        return output.read().decode(errors="replace")


def _relay(text: str, progress: Listener) -> bool:
    """Passes on a progress event (CLI-20). Returns False for any other line."""
    try:
        event = json.loads(text)
    except ValueError:
        return False
    match event:
        case {"type": "warning", "text": str(message)}:
            progress(Progress("status", ""))
            warn(message)
        case {"type": "line" | "status" as kind, "text": str(message)}:
            progress(Progress(kind, message))
        case _:
            return False
    return True


def _stop(child: subprocess.Popen[bytes]) -> None:
    """Ends the child if it still runs. A second Ctrl-C kills it, which its journal also survives."""
    try:
        child.terminate()
        if child.stderr:
            child.stderr.close()
        child.wait(STOP_SECONDS)
    except subprocess.TimeoutExpired:
        pass
    finally:
        child.kill()
        child.wait()


def _failure(status: int, lines: Sequence[str]) -> AutonetError:
    if status == OUT_OF_MEMORY:
        return AutonetError("OUT_OF_MEMORY", "the program ran out of memory; set AUTONET_HEAP, for example to 4g")
    if status < 0 or status > 128:
        return AutonetError("INTERRUPTED", "the program was stopped by a signal; repeat the call to continue")
    output = "\n".join(lines)
    for line in reversed(lines):
        if not line.startswith(JVM_PREFIXES) and (error := parse_error(line, "")).code:
            if error.code == "INTERNAL":
                error.add_note(output)
            return error
    return AutonetError("PROGRAM_FAILED", f"the program ended with status {status}; it printed:\n{output}")


def warn(message: str) -> None:
    """Issues an AutonetWarning at the first caller outside this package."""
    level = 1
    frame: FrameType | None = sys._getframe()
    while frame and frame.f_globals.get("__package__") == __package__:
        frame, level = frame.f_back, level + 1
    warnings.warn(message, AutonetWarning, stacklevel=level)
