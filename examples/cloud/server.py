"""Serves a table model from `autonet train --out model`: POST one row as a JSON object to /predict."""

import json
import math
import struct
from decimal import Decimal
from email.message import Message
from functools import cache
from pathlib import Path
from typing import Any

from workload import read_lazy, serve

WEIGHTS = "model/model.safetensors"
CONFIG = json.loads(Path("model/config.json").read_bytes())


@cache
def tensor(name: str) -> tuple[float, ...]:
    """Fetches one float32 tensor on its first use."""
    header_size = int.from_bytes(read_lazy(WEIGHTS, 0, 8), "little")
    start, end = json.loads(read_lazy(WEIGHTS, 8, header_size))[name]["data_offsets"]
    return struct.unpack(f"<{(end - start) // 4}f", read_lazy(WEIGHTS, 8 + header_size + start, end - start))


def multiply(name: str, inputs: list[float]) -> list[float]:
    weights = tensor(f"{name}.weight")
    return [sum(weights[row + i] * x for i, x in enumerate(inputs)) for row in range(0, len(weights), len(inputs))]


def linear(name: str, inputs: list[float]) -> list[float]:
    return [y + bias for y, bias in zip(multiply(name, inputs), tensor(f"{name}.bias"), strict=True)]


def encode_number(value: object, column: dict[str, Any]) -> list[float]:
    """A placeholder such as 999999 is missing. Other numbers are shifted and clipped as in training."""
    adjustment = column.get("adjustment", {})
    if value is None or float(str(value)) in adjustment.get("placeholders", []):
        return [0.0, 1.0] if column["missingFlag"] else [0.0]
    shifted = float(Decimal(str(value)) - Decimal(adjustment.get("offset", 0)))
    clipped = min(max(shifted, adjustment.get("min", -math.inf)), adjustment.get("max", math.inf))
    standardised = (clipped - column["mean"]) / column["scale"]
    return [standardised, 0.0] if column["missingFlag"] else [standardised]


def encode(row: Any) -> list[float]:
    """Standardised numbers, then one-hot categories, spelled as in config.json. An absent column counts as missing."""
    table = CONFIG["preprocessing"]["input"]
    names = [column["column"] for column in table["numeric"] + table["categorical"]]
    if not isinstance(row, dict) or not row.keys() <= set(names):
        raise ValueError(f"send a JSON object with keys from {names}")
    inputs = []
    for column in table["numeric"]:
        inputs += encode_number(row.get(column["column"]), column)
    for column in table["categorical"]:
        value = row.get(column["column"])
        text = value if isinstance(value, str) else json.dumps(value)
        inputs += [float(text == category) for category in column["categories"]]
        inputs.append(float(text not in column["categories"]))
    return inputs


def predict(path: str, _headers: Message, body: bytes) -> object:
    if path != "/predict":
        raise ValueError("POST a row to /predict")
    hidden = inputs = encode(json.loads(body))
    for layer in range(int(CONFIG["settings"]["layers"])):
        hidden = [max(0.0, y) for y in linear(f"hidden.{layer}", hidden)]
    outputs = [a + b for a, b in zip(linear("head", hidden), multiply("skip", inputs), strict=True)]
    target = CONFIG["preprocessing"]["target"]
    if target["type"] == "regression":
        offset = float(target.get("adjustment", {}).get("offset", 0))
        return {"value": outputs[0] * target["scale"] + target["mean"] + offset}
    best = max(outputs)
    probability = 1 / sum(math.exp(y - best) for y in outputs)
    return {"label": target["labels"][outputs.index(best)], "probability": round(probability, 4)}


if __name__ == "__main__":
    if CONFIG["family"] != "mlp":
        raise SystemExit(f"this example serves table models, not {CONFIG['family']}")
    if any("cycles" in column for column in CONFIG["preprocessing"]["input"]["numeric"]):
        raise SystemExit("this example does not read dates or times; train with --ignore for those columns")
    print(f"serving model {CONFIG['model']}", flush=True)
    serve(predict)
