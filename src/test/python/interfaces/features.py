"""The features that benchmark.py times, and their generated inputs. No row occurs twice."""

import csv
import json
import random
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

Row = dict[str, Any]

EMBEDDER = "sentence-transformers/all-MiniLM-L6-v2"
CHAT = "HuggingFaceTB/SmolLM2-135M-Instruct"
# The model that the benchmark trains first, and the rows of its table.
TREES, TREES_ROWS = "trees", 20_000
QUERY = "Why was my card declined?"
CHOICES = ["payment", "delivery", "other"]
SCHEMA = {"type": "object", "properties": {"urgent": {"type": "boolean"}}, "required": ["urgent"]}
TEXT = """the my a your card order parcel refund account payment was is never arrived late declined charged twice
lost stolen please help cancel change address why when how today yesterday again bank transfer fee good terrible"""
WORDS = TEXT.split()


def table_row(chance: random.Random) -> Row:
    numbers = [round(chance.gauss(0, 1), 4) for _ in range(12)]
    shop, plan = chance.randrange(30), chance.randrange(4)
    score = numbers[0] * numbers[1] + sum(numbers[2:6]) / 2 + shop % 3 - plan * numbers[6] / 2 + chance.gauss(-1, 1)
    cells = {f"x{index}": number for index, number in enumerate(numbers)}
    return {**cells, "shop": f"shop-{shop}", "plan": "abcd"[plan], "y": "yes" if score > 0 else "no"}


def new_row(chance: random.Random) -> Row:
    return {name: cell for name, cell in table_row(chance).items() if name != "y"}


def text_row(chance: random.Random) -> Row:
    return {"text": " ".join(chance.choices(WORDS, k=chance.randint(8, 24)))}


def pair_row(chance: random.Random) -> Row:
    return {"query": QUERY, **text_row(chance)}


def write_rows(row: Callable[[random.Random], Row]) -> Callable[[Path, int, random.Random], None]:
    def write(path: Path, count: int, chance: random.Random) -> None:
        rows = [row(chance) for _ in range(count)]
        path.with_suffix(".json").write_text(json.dumps(rows))
        with path.open("w", newline="") as file:
            writer = csv.DictWriter(file, list(rows[0]))
            writer.writeheader()
            writer.writerows(rows)

    return write


def write_images(folder: Path, count: int, chance: random.Random) -> None:
    from PIL import Image

    folder.mkdir()
    for index in range(count):
        Image.frombytes("RGB", (16, 12), chance.randbytes(576)).resize((640, 480)).save(folder / f"{index:04}.jpg")


def write_documents(folder: Path, count: int, chance: random.Random) -> None:
    folder.mkdir()
    for index in range(count):
        sections = (f"# Part {part}\n\n{text_row(chance)['text']}.\n\n" for part in range(min(count, 5)))
        (folder / f"{index:04}.md").write_text("".join(sections))


class Feature(NamedTuple):
    """
    Attributes:
        many: The rows of the large input, at ten seconds.
        column: Where the command's result has the answer that all interfaces must agree on.
        options: Those of the command, as the Python SDK spells them.
        few: The rows of the small input. If that is more than one, every small call gets the same input.
    """

    model: str
    write: Callable[[Path, int, random.Random], None]
    many: int
    column: str
    interfaces: str = "command python java http"
    options: tuple[tuple[str, Any], ...] = ()
    few: int = 1


TABLE, ROWS, TEXTS = write_rows(table_row), write_rows(new_row), write_rows(text_row)
ALL, NO_HTTP = "command python java http peer", "command python java"
GREEDY = (("temperature", 0), ("max_tokens", 12))

FEATURES = {
    "train": Feature("", TABLE, 3000, "model", f"{NO_HTTP} peer", few=300),
    "verify": Feature("", TABLE, 3000, "holds", NO_HTTP, few=300),
    "predict": Feature(TREES, ROWS, 100_000, "class", ALL),
    "explain": Feature(TREES, ROWS, 500, "contribution_x0", f"{NO_HTTP} peer", (("explain", True),)),
    "embed": Feature(EMBEDDER, TEXTS, 300, "embedding", ALL),
    "rerank": Feature("cross-encoder/ms-marco-MiniLM-L6-v2", write_rows(pair_row), 200, "score"),
    "classify": Feature("distilbert/distilbert-base-uncased-finetuned-sst-2-english", TEXTS, 60, "class"),
    "images": Feature("timm/resnet18.a1_in1k", write_images, 12, "class", ALL),
    "documents": Feature(EMBEDDER, write_documents, 100, "embedding", NO_HTTP),
    "label": Feature(EMBEDDER, TEXTS, 600, "choice", NO_HTTP, (("choices", CHOICES),)),
    "generate": Feature(CHAT, TEXTS, 8, "text", options=GREEDY),
    "choices": Feature(CHAT, TEXTS, 8, "choice", options=(("choices", CHOICES),)),
    "schema": Feature(CHAT, TEXTS, 8, "urgent", options=(*GREEDY, ("schema", json.dumps(SCHEMA)))),
    "buy": Feature(EMBEDDER, TEXTS, 150, "embedding", options=(("budget", 1), ("profile", "practice"))),
    "receipt": Feature(EMBEDDER, TEXTS, 150, "row", NO_HTTP, few=2),
    "check": Feature(EMBEDDER, TEXTS, 150, "holds", NO_HTTP, few=2),
}


def rows_of(source: Path) -> list[Row]:
    return list(json.loads(source.with_suffix(".json").read_bytes()))


def product_of(source: Path) -> Path:
    """The model that was trained on an input, or the file that was bought for it."""
    return source.with_suffix(".product")
