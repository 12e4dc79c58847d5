"""Turns keywords into a command of the autonet program, and runs it."""

import importlib.util
import json
import os
import shutil
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from .call import opened
from .errors import AutonetError
from .progress import Listener

PathLike = str | os.PathLike[str]

# The launcher chooses the JVM's environment by these flags.
ENGINES = ("--engine=djl", "--engine=gpu", "--engine=opencl")


@dataclass(frozen=True)
class Piped:
    """An argument whose files reach the program through the pipe, and stay in its memory.

    Attributes:
        on_request: The files of a model that are sent only if the program has not loaded it.
    """

    name: str
    files: Mapping[str, Iterable[bytes]]
    on_request: Mapping[str, Iterable[bytes]] = field(default_factory=dict)


# A JSON Lines result that stays in the program's memory, and returns through the pipe.
RESULT = Piped("result.jsonl", {})


def find_program(program: PathLike | None = None) -> str:
    """The path of the launcher: the argument, else AUTONET_PROGRAM, else that of the wheels, else autonet on PATH."""
    named = os.fspath(program or os.environ.get("AUTONET_PROGRAM") or _installed_program() or "autonet")
    path = os.path.expanduser(named)
    if found := shutil.which(path) or (os.path.isdir(path) and shutil.which(os.path.join(path, "autonet"))):
        return os.path.abspath(found)
    raise AutonetError(
        "PROGRAM_MISSING",
        f"the Autonet program '{named}' was not found; install all wheels that deploy/release --wheels builds in a "
        "checkout. Or install Java 17 or newer, unpack the release archive autonet-VERSION.tar.gz, and add its folder "
        "to PATH, or set AUTONET_PROGRAM to its autonet script",
    )


def _installed_program() -> str | None:
    """The command that pip has installed, which is not on PATH unless the environment was activated."""
    if importlib.util.find_spec("autonet_runtime") is None:
        return None
    script = getattr(importlib.import_module("autonet_runtime"), "script", None)
    return script() if script else None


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
            elif value is False and keyword in ("chat", "normalize", "receipts"):
                # These may be on by default, so leaving the flag out would not turn them off.
                yield flag("no_" + keyword)
            elif value is False:
                _require_switch(program, command, flag(keyword))
            else:
                yield f"{flag(keyword)}={_word(value)}"


def _word(value: object) -> str:
    if isinstance(value, Piped):
        return "\0" + value.name
    word = f"{os.fspath(value) if isinstance(value, os.PathLike) else value}"
    if "\0" in word:
        raise AutonetError("USAGE", "an option has a NUL character, which no command can take; remove it")
    # In an ASCII locale, Python escapes the other bytes of a file name.
    return word.encode("utf-8", "surrogateescape").decode(errors="replace")


@cache
def _require_switch(program: str, command: str, name: str) -> None:
    """False leaves a flag out, so the program would not notice a wrong name such as forced_errors."""
    with opened(program, [], lambda event: None) as call:
        call.ask("run", words=[*command.split(), f"{name}=false", "--help"])


def run(
    program: str,
    command: str,
    arguments: Sequence[str | Piped],
    options: Mapping[str, Any],
    progress: Listener = lambda event: None,
    password: str | None = None,
    outputs: bool = False,
) -> dict[str, Any]:
    """Runs a command with --json, and returns its result. With outputs, predict returns only vectors and warnings.

    If the option out is RESULT, the result's "file" is that file's text.
    """
    in_memory = options.get("out") is RESULT
    words = [*command.split(), "--json", *_flags(program, command, options), "--", *map(_word, arguments)]
    piped = [value for value in (*arguments, *options.values()) if isinstance(value, Piped)]
    with opened(program, [word for word in map(str.lower, words) if word in ENGINES], progress) as call:
        for argument in piped:
            for name, parts in argument.files.items():
                call.upload(name, parts)
        call.send("run", words=words, password=password, outputs=outputs, result=RESULT.name if in_memory else None)
        while call.receive()[0] == "model":
            for argument in piped:
                for name, parts in argument.on_request.items():
                    call.upload(name, parts)
            call.send("sent")
    try:
        result = dict(json.loads(call.text("out"), parse_int=float if outputs else None))
    except (TypeError, ValueError):
        raise AutonetError("PROGRAM_FAILED", f"{program} gave no JSON result; check the options") from None
    return {**result, "file": call.text("result")} if in_memory else result


@contextmanager
def temporary_folder(program: str, progress: Listener) -> Iterator[str]:
    """A private folder that the program deletes if Python is killed, and Python if the program is."""
    with opened(program, [], progress) as call:
        folder = call.ask("folder", parent=_word(tempfile.gettempdir()))
        try:
            yield folder
        finally:
            shutil.rmtree(folder, ignore_errors=True)
