"""Trains a model with the autonet program."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any, Literal, overload

from .columns import column_key, column_name
from .command import PathLike, as_list, find_program, run
from .progress import Listener, listener
from .trained import TrainedModel, model_changed
from .values import data_argument, is_frame

if TYPE_CHECKING:
    import pandas as pd

# With one of these options, the model and the use of each column are already decided.
FIXING_OPTIONS = ("federation", "from", "resume")

COLUMN_OPTIONS = ("label", "text", "split_by", "split_time", "weight")
COLUMN_LIST_OPTIONS = ("categorical", "ignore", "numeric")


@overload
def train(
    data: PathLike | pd.DataFrame | None = None, *, dry_run: Literal[True], **options: Any
) -> dict[str, Any]: ...
@overload
def train(
    data: PathLike | pd.DataFrame | None = None, *, federation: PathLike, from_: PathLike, **options: Any
) -> dict[str, Any]: ...
@overload
def train(
    data: PathLike | pd.DataFrame | None = None, *, estimate: Literal[True], **options: Any
) -> dict[str, Any]: ...
@overload
def train(
    data: PathLike | pd.DataFrame | None = None, *, detach: Literal[True], **options: Any
) -> dict[str, Any]: ...
@overload
def train(
    data: PathLike | pd.DataFrame | None = None,
    *,
    out: PathLike = "model",
    progress: bool | Listener = True,
    password: str | None = None,
    program: PathLike | None = None,
    **options: Any,
) -> TrainedModel: ...
def train(
    data: PathLike | pd.DataFrame | None = None,
    *,
    out: PathLike = "model",
    progress: bool | Listener = True,
    password: str | None = None,
    program: PathLike | None = None,
    **options: Any,
) -> TrainedModel | dict[str, Any]:
    """Runs "autonet train", and returns the model. After Ctrl-C, the same call continues.

    Args:
        data: A pandas frame, or the path of a file or folder.
        out: The model folder to write.
        progress: Whether to show progress, or a function that receives each Progress.
        password: The keystore's password, which is used for this call only.
        program: The autonet launcher. Default: AUTONET_PROGRAM, or else the one on PATH.
        **options: Any option of the command: label="y", learning_rate=0.1, ignore=["a", "b"], publish_data=True,
            as_="alice", test=frame. The default model is "auto".

    Returns:
        The model. With estimate=True, detach=True or dry_run=True, and in a federation that evaluates the model from_,
        there is none, and the command's JSON result is returned.

    Raises:
        AutonetError: With the program's code, or PROGRAM_MISSING.
    """
    launcher = find_program(program)
    options = {name.rstrip("_"): value for name, value in options.items() if value is not None}
    options |= {name: column_name(options[name]) for name in COLUMN_OPTIONS if name in options}
    options |= {name: column_list(options[name], data) for name in COLUMN_LIST_OPTIONS if name in options}
    if not any(name in options for name in FIXING_OPTIONS):
        options.setdefault("model", "auto")
        if is_frame(data) and "label" in options:
            options["categorical"] = options.get("categorical", []) + _categorical_columns(data, options)
    for name in COLUMN_LIST_OPTIONS:
        options[name] = [column.replace(",", "\\,") for column in options.get(name, [])]
    options["out"] = os.path.expanduser(out)

    options |= {name: data_argument(value, name) for name, value in options.items() if is_frame(value)}
    arguments = [] if data is None else [data_argument(data, "frame")]
    result = run(launcher, "train", arguments, options, listener(progress), password)
    evaluates = "federation" in options and "from" in options
    if evaluates or any(options.get(name) for name in ("estimate", "detach", "dry_run")):
        return result
    model = TrainedModel(out, program=program)
    if result.get("model", model.hash) != model.hash:
        raise model_changed(out)  # A concurrent training has the same out.
    model.result = result
    if is_frame(data):
        model._learn_labels(data)
    return model


def cancel(
    project: str, *, password: str | None = None, program: PathLike | None = None, **options: Any
) -> dict[str, Any]:
    """Runs "autonet project close", which cancels a project for good. A repeated call does no harm.

    The round under way is finished and paid, and the rest of the budget then returns. This call does not wait for that:
    train(resume=project) does, and returns the best model.

    Args:
        project: The id that train printed, or returned with detach=True.
        password: The keystore's password, which is used for this call only.
        program: The autonet launcher, as for train.
        **options: Any option of the command, such as profile="owner".

    Returns:
        The command's JSON result. Its "ended" is False while a round or its checks are unfinished.

    Raises:
        AutonetError: NOT_YOURS for another's project; WRONG_PHASE during a round before rules version 5.
    """
    return run(find_program(program), "project close", [project], options, password=password)


def column_list(given: object, data: object) -> list[str]:
    """A string is split at commas as on the command line, unless it is a column of the frame."""
    if isinstance(given, str) and not (is_frame(data) and given in data.columns):
        return given.split(",")
    return [column_name(name) for name in as_list(given)]


def _categorical_columns(frame: pd.DataFrame, options: dict[str, Any]) -> list[str]:
    """The columns that are categories by their dtype, unless an option says how to use them."""
    from .frames import is_categorical

    label = column_key(options["label"])
    uses = ("text", "split_by", "split_time", "weight", *COLUMN_LIST_OPTIONS)
    decided = {column_key(name) for use in uses for name in as_list(options.get(use))}
    if options.get("task", "classification") != "classification":
        decided.add(label)
    return [
        column_name(name)
        for name, column in frame.items()
        if column_key(name) not in decided and is_categorical(column, label=column_key(name) == label)
    ]
