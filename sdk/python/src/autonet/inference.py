"""Runs a model over a file on a network's providers."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any

from .command import PathLike, find_program, run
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
        out: The file to write. Without it, the result has the rows under "predictions".
        progress: Whether to show progress, or a function that receives each Progress.
        password: The keystore's password, which is used for this call only.
        program: The autonet launcher. Default: AUTONET_PROGRAM, or else the one on PATH.
        **options: Any option of the command: model="OWNER/NAME", budget=5, as_="alice", check="10%", estimate=True.

    Returns:
        The command's JSON result.

    Raises:
        AutonetError: With the program's code, or PROGRAM_MISSING.
    """
    options = {name.rstrip("_"): value for name, value in options.items() if value is not None}
    options["input"] = data_argument(data, "frame", keep_empty_rows=True)
    if out is not None:
        options["out"] = os.path.expanduser(out)
    return run(find_program(program), "infer", [], options, listener(progress), password)
