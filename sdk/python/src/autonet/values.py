"""Hands a caller's data to the program: a path, a frame, or the values of a list or Series."""

from __future__ import annotations

import json
import math
import os
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, TypeGuard

from .command import PathLike, Piped
from .errors import AutonetError

if TYPE_CHECKING:
    import pandas as pd

# Texts, pairs of a query and a text, or rows. A str is a path.
Plain = PathLike | Sequence[str | None] | Sequence[tuple[str, str]] | Sequence[Mapping[str, Any]]

NAME = "frame"


def is_frame(data: object) -> TypeGuard[pd.DataFrame]:
    pandas = sys.modules.get("pandas")
    return pandas is not None and isinstance(data, pandas.DataFrame)


def has_index(data: object) -> TypeGuard[pd.DataFrame | pd.Series]:
    pandas = sys.modules.get("pandas")
    return pandas is not None and isinstance(data, pandas.DataFrame | pandas.Series)


def data_argument(data: object, name: str) -> str | Piped:
    """A frame or a path as an argument of the program."""
    if is_frame(data):
        from .frames import json_lines

        return Piped(name, {name: map(str.encode, json_lines(data))})
    if not isinstance(data, str | os.PathLike):
        raise TypeError(f"data must be a pandas DataFrame or a path, not {type(data).__name__}")
    path = os.path.expanduser(data)
    return os.path.join(".", path) if path.startswith("-") else path


@dataclass(frozen=True)
class Inputs:
    """The data of a prediction.

    Attributes:
        columns: The options that tell the program which columns hold the texts.
        count: None for a path.
    """

    argument: str | Piped
    columns: Mapping[str, str]
    count: int | None

    @staticmethod
    def of(data: object) -> Inputs:
        if isinstance(data, str | os.PathLike):
            return Inputs(data_argument(data, NAME), {}, None)
        if is_frame(data):
            return Inputs(data_argument(data, NAME), {}, len(data))
        values = _values(data)
        if all(isinstance(value, str) or _is_missing(value) for value in values):
            return Inputs._of_texts(["text"], [(value if isinstance(value, str) else None,) for value in values])
        if all(map(_is_pair, values)):
            return Inputs._of_texts(["query", "text"], values)
        if all(isinstance(value, Mapping) and value for value in values):
            import pandas as pd

            return Inputs.of(pd.DataFrame([dict(value) for value in values], dtype=object))
        if has_index(data):
            import pandas as pd

            return Inputs.of(pd.DataFrame(data))
        kinds = ", ".join(sorted({type(value).__name__ for value in values}))
        raise TypeError(f"a list must hold only texts, only (query, text) pairs or only dicts of columns, not {kinds}")

    @staticmethod
    def _of_texts(names: list[str], rows: Sequence[Sequence[str | None]]) -> Inputs:
        lines = (json.dumps(dict(zip(names, row))).encode() + b"\n" for row in rows)
        return Inputs(Piped(NAME, {NAME: lines}), {name: name for name in names}, len(rows))

    def options(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """The options with those that name the columns. A template names them itself."""
        templated = any(given.get(name) is not None for name in ("template", "template_file"))
        return {**given, **({} if templated else self.columns)}


def _values(data: object) -> list[Any]:
    """The items of a list, a tuple, a Series or an array."""
    if isinstance(data, list | tuple):
        return list(data)
    if hasattr(data, "tolist") and isinstance(values := data.tolist(), list):
        return values
    raise TypeError(f"data must be a list, a tuple, a pandas Series or DataFrame, or a path, not {type(data).__name__}")


def _is_missing(value: object) -> bool:
    pandas = sys.modules.get("pandas")
    return (
        value is None
        or (isinstance(value, float) and math.isnan(value))
        or (bool(pandas) and value is getattr(pandas, "NA", None))
    )


def _is_pair(value: object) -> bool:
    return isinstance(value, tuple | list) and len(value) == 2 and all(isinstance(each, str) for each in value)


@contextmanager
def advising(data: object) -> Iterator[None]:
    """Says how to give a text, if a str names no file. It is never taken for one, or a mistyped name would get an answer."""
    try:
        yield
    except AutonetError as error:
        if isinstance(data, str) and error.code == "INPUT_MISSING":
            raise AutonetError(
                error.code, f"{error.detail}; a str is a path, so put a text in a list: [text]"
            ) from None
        raise
