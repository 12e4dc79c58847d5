"""Makes and verifies receipts for the rows that infer has bought."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from .command import PathLike, find_program, run, temporary_folder
from .errors import AutonetError
from .progress import Listener, listener
from .values import Inputs, Plain, data_argument

if TYPE_CHECKING:
    import pandas as pd


def receipt(
    result: PathLike,
    data: Plain | pd.DataFrame | pd.Series,
    row: int,
    *,
    out: PathLike | None = None,
    program: PathLike | None = None,
) -> dict[str, Any]:
    """Runs "autonet receipt", which proves one row and reveals no other.

    Args:
        result: The file that infer wrote, with its .receipts file beside it.
        data: The list, Series, frame or file that infer read.
        row: The row's position, from 0.
        out: A file to write the receipt to as well.
        program: The autonet launcher. Default: AUTONET_PROGRAM, or else the one on PATH.

    Returns:
        The receipt.

    Raises:
        AutonetError: RECEIPT_MISSING, RECEIPT_MISMATCH, or another of the program's codes.
    """
    flags: dict[str, Any] = {"data": Inputs.of(data).argument, "row": int(row)}
    if out is not None:
        flags["out"] = os.path.expanduser(out)
    printed = run(find_program(program), "receipt", [data_argument(result, "result")], flags)
    if out is None:
        return printed
    with open(flags["out"], encoding="utf-8") as file:
        return dict(json.load(file))


def verify(
    subject: PathLike | Mapping[str, Any],
    data: Plain | pd.DataFrame | pd.Series | None = None,
    *,
    recompute: bool = False,
    progress: bool | Listener = True,
    program: PathLike | None = None,
    **options: Any,
) -> dict[str, Any]:
    """Runs "autonet verify" on a receipt, or with data on a whole bought file.

    Args:
        subject: A receipt or its file; with data, the file that infer wrote.
        data: The list, Series, frame or file that infer read.
        recompute: Whether to run the model on this machine too, which may download it.
        progress: Whether to show progress, or a function that receives each Progress.
        program: The autonet launcher. Default: AUTONET_PROGRAM, or else the one on PATH.
        **options: For recompute: base, the model's folder; and threads.

    Returns:
        The output of verify --json. Its lists "unchecked" and "notShown" say what remains unproven.

    Raises:
        AutonetError: DOES_NOT_HOLD with the first difference, or the reason why it cannot be checked.
    """
    launcher, report = find_program(program), listener(progress)
    if isinstance(subject, Mapping):
        with temporary_folder(launcher, report) as folder:
            path = os.path.join(folder, "receipt.json")
            with open(path, "w", encoding="utf-8") as file:
                json.dump(dict(subject), file)
            return verify(path, data, recompute=recompute, progress=progress, program=program, **options)
    flags = {name: value for name, value in options.items() if value is not None}
    if recompute:
        flags["recompute"] = True
    if data is not None:
        flags["data"] = Inputs.of(data).argument
    result = run(launcher, "verify", [data_argument(subject, "subject")], flags, report)
    if not result["holds"]:
        raise AutonetError(
            "DOES_NOT_HOLD",
            f"{result['problem']}; check that you have the original files, and otherwise do not rely on them",
        )
    return result
