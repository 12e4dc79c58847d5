"""Runs a model over a file, on this machine or on a network's providers."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from .command import PathLike, find_program, run
from .errors import warn
from .progress import Listener, listener
from .trained import data_argument

if TYPE_CHECKING:
    import pandas as pd


def infer(
    data: PathLike | pd.DataFrame,
    *,
    out: PathLike | None = None,
    progress: bool | Listener = True,
    password: str | None = None,
    program: PathLike | None = None,
    **options: Any,
) -> dict[str, Any]:
    """Runs "autonet infer --input". The providers read the rows. After Ctrl-C, the same call continues.

    Args:
        data: A pandas frame, or the path of a file or folder.
        out: The file to write, in the format of its name. Without it, the result has the rows under "predictions".
        progress: Whether to show progress, or a function that receives each Progress.
        password: The keystore's password, which is used for this call only.
        program: The autonet launcher. Default: AUTONET_PROGRAM, or else the one on PATH.
        **options: Any option of the command: model="OWNER/NAME", budget=5, as_="alice", check="10%", estimate=True.
            choices takes a list, and schema and describe also take a dict.

    Returns:
        The command's JSON result.

    Raises:
        AutonetError: With the program's code, or PROGRAM_MISSING.
    """
    flags = _flags(out, options)
    flags["input"] = data_argument(data, "frame")
    return run(find_program(program), "infer", [], flags, listener(progress), password)


def predict(
    data: PathLike | pd.DataFrame,
    *,
    model: PathLike,
    out: PathLike | None = None,
    progress: bool | Listener = True,
    program: PathLike | None = None,
    **options: Any,
) -> dict[str, Any]:
    """Runs "autonet predict" on this machine, and writes the bytes that infer would buy.

    Args:
        data: A pandas frame, or the path of a file or folder.
        model: A Hugging Face name or folder, or a folder that train wrote.
        out: The file to write, in the format of its name. Without it, the result has the rows under "predictions".
        progress: Whether to show progress, or a function that receives each Progress.
        program: The autonet launcher. Default: AUTONET_PROGRAM, or else the one on PATH.
        **options: Any option of the command, as for infer: dimensions=128, keep="id", no_cache=True.

    Returns:
        The command's JSON result.

    Raises:
        AutonetError: With the program's code, or PROGRAM_MISSING.
    """
    arguments = [data_argument(model, "model"), data_argument(data, "frame")]
    result = run(find_program(program), "predict", arguments, _flags(out, options), listener(progress))
    for message in result.get("warnings", []):
        warn(message)
    return result


def _flags(out: PathLike | None, options: Mapping[str, Any]) -> dict[str, Any]:
    flags = {name.rstrip("_"): value for name, value in options.items() if value is not None}
    if isinstance(flags.get("schema"), Mapping):
        flags["schema"] = json.dumps(flags["schema"])
    if isinstance(flags.get("describe"), Mapping):
        flags["describe"] = [f"{choice}={text}" for choice, text in flags["describe"].items()]
    if out is not None:
        flags["out"] = os.path.expanduser(out)
    return flags
