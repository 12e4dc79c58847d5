"""Runs a model over a file or over values, on this machine or on a network's providers."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Literal, overload

from . import results
from .command import RESULT, PathLike, Piped, find_program, run, temporary_folder
from .errors import AutonetError, warn
from .progress import Listener, listener
from .values import Inputs, Plain, advising, data_argument, has_index

if TYPE_CHECKING:
    import pandas as pd

    Data = Plain | pd.DataFrame | pd.Series

# A result of more rows passes through a temporary file. Writing that safely takes longer than embedding one text.
MAX_ROWS_IN_MEMORY = 1000


@overload
def infer(*arguments: Data, as_frame: Literal[True], **options: Any) -> pd.DataFrame: ...
@overload
def infer(*arguments: Data, as_frame: Literal[False] = False, **options: Any) -> dict[str, Any]: ...
def infer(
    *arguments: Data,
    as_frame: bool = False,
    out: PathLike | None = None,
    progress: bool | Listener = True,
    password: str | None = None,
    program: PathLike | None = None,
    **options: Any,
) -> dict[str, Any] | pd.DataFrame:
    """Runs "autonet infer --input". The providers read the rows. After Ctrl-C, the same call continues.

    Args:
        *arguments: The model and the data, or the data alone. Each is also a keyword. The data is a list, a pandas
            Series or frame, or the path of a file or folder.
        as_frame: Whether to return the rows as a frame with the data's index, and the report in its attrs["report"].
        out: The file to write, in the format of its name. Without it, the result has the rows under "predictions".
        progress: Whether to show progress, or a function that receives each Progress.
        password: The keystore's password, which is used for this call only.
        program: The autonet launcher. Default: AUTONET_PROGRAM, or else the one on PATH.
        **options: Any option of the command: model="OWNER/NAME", budget=5, as_="alice", check="10%", estimate=True.
            choices takes a list, and schema and describe also take a dict.

    Returns:
        The command's JSON result, or the frame.

    Raises:
        AutonetError: With the program's code, or PROGRAM_MISSING.
    """
    model, data = _model_and_data(arguments, options)
    named = None if model is None else data_argument(model, "model")
    return Job("infer", named, data, options, find_program(program), listener(progress), password).result(out, as_frame)


@overload
def predict(*arguments: Data, as_frame: Literal[True], **options: Any) -> pd.DataFrame: ...
@overload
def predict(*arguments: Data, as_frame: Literal[False] = False, **options: Any) -> dict[str, Any]: ...
def predict(
    *arguments: Data,
    as_frame: bool = False,
    out: PathLike | None = None,
    progress: bool | Listener = True,
    program: PathLike | None = None,
    **options: Any,
) -> dict[str, Any] | pd.DataFrame:
    """Runs "autonet predict" on this machine, and writes the bytes that infer would buy.

    Args:
        *arguments: The model and the data, as for infer. The model is a Hugging Face name or folder, a folder that
            train wrote, or what load returns.
        as_frame: Whether to return the rows as a frame with the data's index, and the report in its attrs["report"].
        out: The file to write, in the format of its name. Without it, the result has the rows under "predictions".
        progress: Whether to show progress, or a function that receives each Progress.
        program: The autonet launcher. Default: AUTONET_PROGRAM, or else the one on PATH.
        **options: Any option of the command, as for infer: dimensions=128, keep="id", no_cache=True.

    Returns:
        The command's JSON result, or the frame.

    Raises:
        AutonetError: With the program's code, or PROGRAM_MISSING.
    """
    model, data = _model_and_data(arguments, options)
    if model is None:
        raise TypeError("predict needs a model: call predict(model, data)")
    job = Job("predict", data_argument(model, "model"), data, options, find_program(program), listener(progress))
    return job.result(out, as_frame)


def _model_and_data(arguments: tuple[object, ...], options: dict[str, Any]) -> tuple[object, object]:
    """Takes their keywords out of the options."""
    model, data = options.pop("model", None), options.pop("data", None)
    if len(arguments) == 2 and model is None and data is None:
        model, data = arguments
    elif len(arguments) == 1 and data is None:
        data = arguments[0]
    elif len(arguments) == 1 and model is None:
        model = arguments[0]
    elif arguments or data is None:
        raise TypeError("give the model and the data once each: (model, data), or (data, model=...)")
    if not isinstance(model, str | os.PathLike | None):
        raise TypeError(f"the model must be a name or a path, not {type(model).__name__}; the order is (model, data)")
    return model, data


@dataclass(frozen=True)
class Job:
    """One run of predict or infer."""

    command: str
    model: str | Piped | None
    data: object
    options: Mapping[str, Any]
    program: str
    progress: Listener
    password: str | None = None

    def result(self, out: PathLike | None, as_frame: bool) -> dict[str, Any] | pd.DataFrame:
        if not as_frame:
            return self._run(Inputs.of(self.data), out)
        if self.options.get("estimate"):
            raise AutonetError("OPTIONS_INVALID", "an estimate has no rows; leave out as_frame")
        # A missing pandas must not show only after the purchase.
        import pandas  # noqa: F401

        rows, report = self.rows(out)
        frame = results.to_frame(rows, self.data, self.splits())
        # pandas copies attrs in each operation.
        frame.attrs["report"] = {key: value for key, value in report.items() if key != "requests"}
        return frame

    def values(self) -> list[Any] | pd.Series:
        """Each input's answer: a Series for a Series or frame, and otherwise a list."""
        rows, _ = self.rows(None)
        values = results.answers(rows, self.options.get("schema"))
        if not has_index(self.data):
            return values
        import pandas as pd

        series = pd.Series(values, index=results.row_index(rows, self.data, self.splits()))
        if marks := results.problems(rows):
            series.attrs["warnings"] = marks
        return series

    def rows(self, out: PathLike | None) -> tuple[list[results.Row], dict[str, Any]]:
        """The result's rows, of which there may be any number, and the report."""
        inputs = Inputs.of(self.data)
        if out is not None:
            if not os.fspath(out).lower().endswith((".jsonl", ".ndjson")):
                raise AutonetError("OPTIONS_INVALID", "as_frame reads only JSON Lines; give out a name with .jsonl")
            report = self._run(inputs, out)
            return results.read_rows(os.path.expanduser(out)), report
        if self.options.get("receipts"):
            raise AutonetError("OPTIONS_INVALID", "receipts are saved beside the result; give out a name with .jsonl")
        if inputs.count == 0:
            return [], {}
        if self.command == "predict" and inputs.count and inputs.count <= MAX_ROWS_IN_MEMORY and not self.splits():
            report = self._run(inputs, None, {"out": RESULT})
            return [json.loads(line) for line in report.pop("file").split("\n")[:-1]], report
        with temporary_folder(self.program, self.progress) as folder:
            file = os.path.join(folder, "result.jsonl")
            report = self._run(inputs, file, {"receipts": False} if self.command == "infer" else {})
            report.pop("file", None)
            return results.read_rows(file), report

    def splits(self) -> bool:
        return bool(self.options.get("split") or self.options.get("split_tokens"))

    def _run(self, inputs: Inputs, out: PathLike | None, more: Mapping[str, Any] | None = None) -> dict[str, Any]:
        flags = _flags(out, {**inputs.options(self.options), **(more or {})})
        with advising(self.data):
            if self.command == "infer":
                flags |= {"model": self.model, "input": inputs.argument}
                return run(self.program, "infer", [], flags, self.progress, self.password)
            result = run(self.program, "predict", [self.model or "", inputs.argument], flags, self.progress)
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


def model_job(model: str | Piped, data: object, options: Mapping[str, Any], program: PathLike | None) -> Job:
    """The job behind a model's method. It keeps no answers unless the options name a cache."""
    if unusable := sorted({"out", "keep", "as_frame"} & options.keys()):
        raise AutonetError("OPTIONS_INVALID", f"{unusable[0]} does not apply to this method; use autonet.predict")
    flags = dict(options)
    if not {"cache_dir", "cache_gib"} & flags.keys():
        flags.setdefault("no_cache", True)
    show = listener(flags.pop("progress", False))
    return Job("predict", model, data, flags, find_program(program), show)
