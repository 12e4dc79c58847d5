"""Turns the rows of a batch job's JSON Lines result into values and frames."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .command import PathLike
from .values import has_index

if TYPE_CHECKING:
    import pandas as pd

Row = dict[str, Any]

# The columns that can hold a model's answer. A passage has its own text, and its answer is then answer_text.
ANSWERS = ("embedding", "class", "tags", "score", "entities", "choice", "answer_text", "text")


def read_rows(path: str) -> list[Row]:
    with open(path, "rb") as file:
        return [json.loads(line) for line in file]


def answers(rows: list[Row], schema: Mapping[str, Any] | PathLike | None) -> list[Any]:
    """Each row's answer, or with a schema a dict of its fields; None for a row that failed."""
    names = _field_names(schema) if rows and schema is not None else []
    return [None if "error" in row else _fields(row, names) if names else _answer(row) for row in rows]


def _field_names(schema: Mapping[str, Any] | PathLike) -> list[str]:
    """In the order of their columns. The program has accepted the schema."""
    if isinstance(schema, Mapping):
        tree = schema
    elif isinstance(schema, str) and schema.lstrip().startswith("{"):
        tree = json.loads(schema)
    else:
        tree = json.loads(Path(schema).expanduser().read_bytes())
    return list(dict.fromkeys([*tree["properties"], *tree.get("required", [])]))


def _fields(row: Row, names: list[str]) -> Row:
    """They stand just before finish. A column has another name than its field if that name was taken."""
    end = list(row).index("finish")
    return dict(zip(names, list(row.values())[end - len(names) : end], strict=True))


def _answer(row: Row) -> Any:
    """A batch line has no such column, and is returned whole."""
    return next((row[name] for name in ANSWERS if name in row), row)


def problems(rows: list[Row]) -> list[str]:
    """Each row's error or warning; empty if no row has one."""
    marks = [row.get("error") or _warning(row) for row in rows]
    return marks if any(marks) else []


def _warning(row: Row) -> str:
    """Before finish, that name belongs to a schema's field."""
    names = list(row)
    after = names[names.index("finish") :] if "finish" in row else names
    return str(row["warning"]) if "warning" in after else ""


def row_index(rows: list[Row], data: object, split: bool) -> pd.Index:
    """The index of the data's row behind each result, or else its position."""
    import pandas as pd

    if not has_index(data):
        return pd.RangeIndex(len(rows))
    return data.index.take([row["row"] for row in rows]) if split and rows else data.index


def to_frame(rows: list[Row], data: object, split: bool) -> pd.DataFrame:
    """The result's columns, with the kept ones last. The index replaces input, and line unless the data is a file."""
    import pandas as pd

    dropped = {"input", "kept"} if isinstance(data, str) or hasattr(data, "__fspath__") else {"input", "kept", "line"}
    names = dict.fromkeys(name for row in rows for name in row if name not in dropped)
    columns = {name: [row.get(name) for row in rows] for name in names}
    for kept in dict.fromkeys(name for row in rows for name in row.get("kept", {})):
        name = kept
        while name in columns:
            name = f"input_{name}"
        columns[name] = [row.get("kept", {}).get(kept) for row in rows]
    typed = {name: pd.array(cells, dtype="Int64") if _has_gaps(cells) else cells for name, cells in columns.items()}
    return pd.DataFrame(typed, index=row_index(rows, data, split))


def _has_gaps(cells: list[Any]) -> bool:
    """Whether these are integers and None, which pandas would round to floats."""
    return {type(cell) for cell in cells} == {int, type(None)}
