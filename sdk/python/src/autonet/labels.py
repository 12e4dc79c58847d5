"""Gives a model's classes, which the program stores as text, the types of the training labels."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from decimal import Decimal
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .columns import clean
from .errors import warn

if TYPE_CHECKING:
    import pandas as pd

FILE = "python.json"

NUMBER = re.compile(r"[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d{1,3})?")
INTEGER = re.compile(r"0|-?[1-9]\d*")

# A superset of the program's markers of missing values.
MARKER = re.compile(r"\W*(n/?a|nan|null|n)?\W*", re.IGNORECASE)
MAX_CHARS = 256


@dataclass(frozen=True)
class Labels:
    """The classes in the order of the model's outputs, with the name of their pandas dtype if it is known."""

    values: list[Any]
    dtype: str | None = None
    categories: list[Any] | None = None
    ordered: bool = False

    @staticmethod
    def infer(names: Sequence[str]) -> Labels:
        """For a model of a file: integers and booleans if all classes are such, as pandas would read them."""
        if all(INTEGER.fullmatch(name) for name in names):
            return Labels([int(name) for name in names])
        if set(names) == {"true", "false"}:
            return Labels([name == "true" for name in names])
        return Labels(list(names))

    @staticmethod
    def of(column: pd.Series, names: Sequence[str]) -> Labels:
        """Finds the label behind each class. A class that the column lacks, as in a federation, gets an inferred type."""
        found = [_plain(value) for value in column.dropna().drop_duplicates().to_numpy()]
        by_text = {str(value): value for value in found}
        by_key = {_key(value): value for value in found}
        others = names if any(isinstance(value, str) for value in found) else Labels.infer(names).values
        values = [by_text.get(name, by_key.get(_key(name), other)) for name, other in zip(names, others)]
        if lost := [value for value in found if value not in values]:
            warn(f"these labels are read as missing or as another class, and are never predicted: {lost[:10]}")
        if str(column.dtype) != "category":
            return Labels(values, str(column.dtype))
        categories = [_plain(value) for value in column.cat.categories.to_numpy()]
        return Labels(values, "category", list(dict.fromkeys([*categories, *values])), bool(column.cat.ordered))

    @staticmethod
    def read(folder: Path, model: str, names: Sequence[str]) -> Labels:
        """The saved types, unless they are damaged or belong to a model that the folder held earlier."""
        try:
            saved = json.loads((folder / FILE).read_bytes())
            if saved["model"] == model and saved["names"] == list(names):
                return Labels(**saved["labels"])
        except FileNotFoundError:
            pass
        except (ValueError, KeyError, TypeError):
            warn(f"{folder / FILE} is damaged, so the types of the labels are inferred")
        return Labels.infer(names)

    def write(self, folder: Path, model: str, names: Sequence[str]) -> None:
        draft = folder / f".{FILE}.{os.getpid()}"
        draft.write_bytes(json.dumps({"model": model, "names": list(names), "labels": asdict(self)}).encode() + b"\n")
        draft.replace(folder / FILE)

    def stand_for(self, names: Sequence[str]) -> bool:
        """Whether these are the model's classes in order, in whatever type."""
        return list(map(_key, self.values)) == list(map(_key, names))

    def series(self) -> pd.Series:
        import pandas as pd

        dtype = self.dtype if self.categories is None else pd.CategoricalDtype(self.categories, self.ordered)
        return pd.Series(self.values, dtype=dtype)


def survive(labels: Sequence[Any]) -> bool:
    """Whether the program certainly reads each label as a class of its own."""
    return len({_key(label) for label in labels}) == len(labels) and all(
        isinstance(label, int | float)
        or (isinstance(label, str) and len(label) <= MAX_CHARS and not MARKER.fullmatch(label))
        for label in labels
    )


def _plain(value: Any) -> Any:
    """A label as a JSON value."""
    kind = getattr(getattr(value, "dtype", None), "kind", "")
    if kind == "f":
        return float(str(value))
    if kind in ("b", "i", "u"):
        return value.item()
    if kind == "M":
        import pandas as pd

        value = pd.Timestamp(value)
    if hasattr(value, "isoformat"):
        return value.isoformat()
    return value if isinstance(value, str | int | float) else str(value)


def _key(label: object) -> object:
    """Equal for the spellings that the program may merge, such as 3.0 and 3."""
    text = clean(str(label))
    if NUMBER.fullmatch(text):
        return Decimal(text)
    return text.lower() if text.lower() in ("true", "false") else text
