"""Column names as the program matches them."""

import re
import unicodedata


def clean(text: str) -> str:
    """A name or a cell as the program reads it: in NFC, and without surrounding spaces."""
    return unicodedata.normalize("NFC", re.sub(r"^[\s\u200b]+|[\s\u200b]+$", "", text.replace("\r\n", "\n")))


def column_name(name: object) -> str:
    """The text of any pandas column label. The levels of a MultiIndex are joined by full stops."""
    return ".".join(map(str, name)) if isinstance(name, tuple) else str(name)


def column_key(name: object) -> str:
    """Names with the same key are one column to the program."""
    return re.sub(r"[\s_]+", "_", clean(column_name(name)).lower())


def unused_name(name: str, keys: set[str]) -> str:
    """The name, or name.1, name.2 and so on if its key is taken."""
    candidates = (f"{name}.{number}" if number else name for number in range(len(keys) + 1))
    return next(each for each in candidates if column_key(each) not in keys)
