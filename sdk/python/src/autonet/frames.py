"""Writes pandas frames as JSON Lines, in which numbers, strings and missing values keep their types."""

import datetime
import json
import math
import re
from collections.abc import Iterator
from decimal import Decimal
from json.encoder import encode_basestring_ascii
from typing import Any

import numpy as np
import pandas as pd

from .columns import column_key, column_name
from .errors import AutonetError

CELLS_PER_CHUNK = 200_000

# The program's limits for categories and for columns (docs/models/data.md).
MAX_CATEGORIES = 10_000
MAX_COLUMNS = 4_200

NUMBER = re.compile(r"[-+]?\d+(\.\d+)?")
PADDED_DIGITS = re.compile(r"0\d+")


def json_lines(frame: pd.DataFrame) -> Iterator[str]:
    """One line per row, in order and without the index."""
    _require_distinct_names(frame)
    names = [json.dumps(column_name(name)).replace("%", "%%") for name in frame.columns]
    line = "{" + ",".join(name + ":%s" for name in names) + "}\n"
    rows = max(1, CELLS_PER_CHUNK // max(1, len(names)))
    for start in range(0, len(frame), rows):
        chunk = frame.iloc[start : start + rows]
        yield from map(line.__mod__, zip(*(_cells(column) for _, column in chunk.items())))


def _require_distinct_names(frame: pd.DataFrame) -> None:
    seen: dict[str, object] = {}
    for name in frame.columns:
        if (key := column_key(name)) in seen:
            raise AutonetError(
                "COLUMN_DUPLICATE",
                f"the frame has the columns {seen[key]!r} and {name!r}, and names are matched without case, "
                "spaces or underscores; rename one",
            )
        seen[key] = name


def _cells(column: pd.Series) -> list[Any]:
    """Values whose str is their JSON. Whole columns are converted where possible, which is several times faster."""
    if isinstance(column.dtype, pd.CategoricalDtype):
        spelled = [*_cells(pd.Series(column.cat.categories)), "null"]
        return [spelled[code] for code in column.cat.codes.tolist()]
    if isinstance(column.dtype, np.dtype) and column.dtype.kind in "fiu":
        values = column.to_numpy()
        numbers = values.tolist() if values.dtype.kind != "f" or values.itemsize == 8 else list(values)
        for row in np.flatnonzero(~np.isfinite(values)):
            numbers[row] = _float(numbers[row])
        return list(numbers)
    if isinstance(column.dtype, pd.StringDtype) or pd.api.types.infer_dtype(column, skipna=False) == "string":
        return [encode_basestring_ascii(text) if isinstance(text, str) else "null" for text in column.tolist()]
    try:
        return ["null" if missing else _cell(value) for value, missing in zip(column.array, column.isna())]
    except TypeError as error:
        raise AutonetError(
            "COLUMN_UNSUPPORTED", f"the column {column.name!r} has {error}; convert or drop it"
        ) from None


def _float(value: Any) -> str:
    """The shortest decimal that gives the same bits in the value's own precision, as in to_csv."""
    if math.isfinite(value):
        return str(value)
    return "null" if math.isnan(value) else json.dumps(float(value))


def _cell(value: Any) -> str:
    match value:
        case str():
            return json.dumps(value)
        case bool() | np.bool_():
            return "true" if value else "false"
        case datetime.timedelta() | np.timedelta64():
            seconds = _float(pd.Timedelta(value) / pd.Timedelta(seconds=1))
            return seconds if seconds == "null" else '{"$seconds":' + seconds + "}"
        case int() | np.integer():
            return str(int(value))
        case float() | np.floating() | Decimal():
            return _float(value)
        case datetime.date() | datetime.time():
            return json.dumps(value.isoformat())
        case dict():
            return "{" + ",".join(f"{json.dumps(str(key))}:{_cell(each)}" for key, each in value.items()) + "}"
        case list() | tuple() | np.ndarray():
            return "[" + ",".join(map(_cell, value)) + "]"
        case bytes() | complex() | np.complexfloating():
            raise TypeError(f"values of type {type(value).__name__}")
        case _:
            return "null" if pd.isna(value) else json.dumps(str(value))


def is_categorical(column: pd.Series, label: bool) -> bool:
    """Whether the dtype shows categories where the program would infer numbers.

    These are categoricals, and repeated strings of numbers if they are labels or have a leading zero.
    """
    if isinstance(column.dtype, pd.CategoricalDtype):
        return 0 < column.nunique() <= MAX_CATEGORIES
    if pd.api.types.infer_dtype(column, skipna=True) != "string":
        return False
    values = column.dropna().unique()
    return (
        0 < len(values) <= min(MAX_CATEGORIES, column.count() / 2)
        and all(NUMBER.fullmatch(value) for value in values)
        and (label or any(PADDED_DIGITS.fullmatch(value) for value in values))
    )
