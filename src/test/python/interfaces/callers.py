"""Runs a feature through the command, HTTP, the Python SDK or a peer.

Usage: callers.py python|peer FEATURE MODEL
For each line of standard input, this prints one line of JSON, as InterfaceCalls.java does. A path prepares a call
on that input, "run" makes it and gives its seconds, and "answers" gives a value for each row.
"""

import base64
import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

from features import CHOICES, FEATURES, QUERY, SCHEMA, product_of, rows_of

# The timed work, and the untimed reading of the answers from its result.
Call = tuple[Callable[[], Any], Callable[[Any], list[Any]]]
Caller = Callable[[Path], Call]

THREADS = min(8, len(os.sched_getaffinity(0)))
# The most inputs of a request to /v1/predict, and the requests that serve computes at once.
REQUEST_ROWS, PARALLEL = 1024, 8


def new_folder() -> Path:
    return Path(tempfile.mkdtemp(dir="."))


def autonet(*words: object) -> Any:
    line = [os.environ["AUTONET_PROGRAM"], *map(str, words), "--json"]
    done = subprocess.run(line, capture_output=True, check=False)
    if done.returncode:
        sys.exit(f"{line} failed: {done.stderr.decode()}")
    return json.loads(done.stdout)


def flags(name: str) -> list[str]:
    spelled = ((key.replace("_", "-"), value) for key, value in FEATURES[name].options)
    return [
        f"--{key}" if value is True else f"--{key}={','.join(value) if isinstance(value, list) else value}"
        for key, value in spelled
    ]


def train(source: Path, out: Path) -> Any:
    return autonet("train", source, "--label=y", "--model=auto", "--out", out, "--data-dir", new_folder() / "run")


def buy(source: Path, out: Path) -> Any:
    return autonet("infer", "--model", FEATURES["buy"].model, "--input", source, "--out", out, "--no-cache", *flags("buy"))


def command(name: str, model: str) -> Caller:
    column = FEATURES[name].column

    def prepare(source: Path) -> Call:
        out = new_folder() / "out.jsonl"
        reports = {
            "train": lambda: train(source, out.with_name("model")),
            "verify": lambda: autonet("verify", product_of(source), "--data", source),
            "check": lambda: autonet("verify", product_of(source), "--data", source),
            "receipt": lambda: autonet("receipt", product_of(source), "--data", source, "--row=1"),
        }
        if name in reports:
            return reports[name], lambda report: [report[column]]

        def predict() -> Any:
            return autonet("predict", model, source, "--out", out, "--no-cache", *flags(name))

        def answers(_: object) -> list[Any]:
            return [json.loads(line)[column] for line in out.read_bytes().splitlines()]

        return (lambda: buy(source, out)) if name == "buy" else predict, answers

    return prepare


def http(name: str, port: int) -> Caller:
    idle: list[HTTPConnection] = []

    def post(route: str, body: dict[str, Any]) -> Any:
        try:
            connection = idle.pop()
        except IndexError:
            connection = HTTPConnection("127.0.0.1", port, timeout=120)
        connection.request("POST", f"/v1/{route}", json.dumps(body).encode(), {"Content-Type": "application/json"})
        answer = json.load(connection.getresponse())
        idle.append(connection)
        return answer if "error" not in answer else sys.exit(f"{route}: {answer}")

    def in_requests(route: str, inputs: list[Any], column: str) -> Call:
        parts = [inputs[start : start + REQUEST_ROWS] for start in range(0, len(inputs), REQUEST_ROWS)]
        return lambda: [row[column] for part in parts for row in post(route, {"input": part})["data"]], list

    def chat(text: str) -> Any:
        body = {"messages": [{"role": "user", "content": text}], "temperature": 0, "max_tokens": 12}
        if name == "choices":
            body["structured_outputs"] = {"choice": CHOICES}
        if name == "schema":
            body["response_format"] = {"type": "json_schema", "json_schema": {"name": "row", "schema": SCHEMA}}
        reply = post("chat/completions", body)["choices"][0]["message"]["content"]
        return json.loads(reply)["urgent"] if name == "schema" else reply

    def prepare(source: Path) -> Call:
        if name == "images":
            images = [base64.b64encode(file.read_bytes()).decode() for file in sorted(source.iterdir())]
            return in_requests("predict", images, "class")
        if name == "predict":
            return in_requests("predict", rows_of(source), "class")
        texts = [row["text"] for row in rows_of(source)]
        if name == "rerank":
            return (
                lambda: post("rerank", {"query": QUERY, "documents": texts})["results"],
                lambda rows: [row["score"] for row in sorted(rows, key=lambda row: row["index"])],
            )
        if name in ("generate", "choices", "schema"):
            return lambda: list(ThreadPoolExecutor(PARALLEL).map(chat, texts)), list
        return in_requests("predict" if name == "classify" else "embeddings", texts, FEATURES[name].column)

    return prepare


def read_frame(source: Path) -> Any:
    import pandas as pd

    return pd.read_csv(source, float_precision="round_trip")


def python(name: str, model: str) -> Caller:
    import autonet as sdk

    options = dict(FEATURES[name].options)
    loaded = sdk.load(model, progress=False) if model and name not in ("buy", "receipt", "check") else None

    def prepare(source: Path) -> Call:
        product, folder = product_of(source), new_folder()
        if name == "train":
            frame = read_frame(source)
            places = {"out": folder / "model", "data_dir": folder / "run"}
            return lambda: sdk.train(frame, label="y", progress=False, **places), lambda trained: [trained.hash]
        if name == "verify":
            return lambda: sdk.load(product).verify(source, progress=False), lambda report: [report["holds"]]
        if name == "check":
            return lambda: sdk.verify(product, source, progress=False), lambda report: [report["holds"]]
        if name == "receipt":
            return lambda: sdk.receipt(product, source, 1), lambda receipt: [receipt["row"]]
        if name in ("predict", "explain"):
            frame = read_frame(source)
            return lambda: getattr(loaded, name)(frame), lambda rows: list(rows["x0"] if name == "explain" else rows)
        rows = [] if source.is_dir() else rows_of(source)
        data = [(QUERY, row["text"]) if name == "rerank" else row["text"] for row in rows] or source
        if name == "buy":
            settings = {"as_frame": True, "no_cache": True, "progress": False, **options}
            return lambda: sdk.infer(model, data, **settings), lambda frame: list(frame["embedding"])
        return (
            lambda: loaded.predict(data, **options),
            lambda values: [value["urgent"] for value in values] if name == "schema" else values,
        )

    return prepare


def fit_lightgbm(frame: Any) -> Any:
    """Stops early on a tenth of the rows."""
    import lightgbm

    features, labels = with_categories(frame.drop(columns="y")), frame["y"] == "yes"
    cut = len(frame) // 10
    rest = lightgbm.Dataset(features[cut:], labels[cut:])
    held = rest.create_valid(features[:cut], labels[:cut])
    settings = {"objective": "binary", "verbose": -1, "early_stopping_round": 20, "num_threads": THREADS}
    return lightgbm.train(settings, rest, 1000, valid_sets=[held])


def with_categories(frame: Any) -> Any:
    return frame.astype({"shop": "category", "plan": "category"})


def trees_peer(name: str, model: str) -> Caller:
    import lightgbm

    booster = lightgbm.Booster(model_file=model) if model else None

    def prepare(source: Path) -> Call:
        frame = read_frame(source)
        if booster is None:
            return lambda: fit_lightgbm(frame).save_model(new_folder() / "model"), lambda _: []
        return lambda: booster.predict(with_categories(frame), pred_contrib=name == "explain"), lambda _: []

    return prepare


def encoder_peer(_: str, graphs: str) -> Caller:
    sys.path.append(str(Path(__file__).parents[1]))
    from onnx_encoder import Encoder

    encoder = Encoder(f"{graphs}/fused-none.onnx", f"{graphs}/tokenizer.json", THREADS)

    def prepare(source: Path) -> Call:
        texts = [row["text"] for row in rows_of(source)]
        return lambda: encoder.run(texts, 512), lambda _: []

    return prepare


def images_peer(_: str, model: str) -> Caller:
    import timm
    import torch
    from PIL import Image

    torch.set_num_threads(THREADS)
    torch.set_grad_enabled(False)
    network = timm.create_model(f"hf-hub:{model}", pretrained=True).eval()
    resize = timm.data.create_transform(**timm.data.resolve_model_data_config(network))

    def prepare(source: Path) -> Call:
        files = sorted(source.iterdir())
        return lambda: network(torch.stack([resize(Image.open(file)) for file in files])), lambda _: []

    return prepare


PEERS = {
    **dict.fromkeys(("train", "predict", "explain"), trees_peer),
    "embed": encoder_peer,
    "images": images_peer,
}


class Steps:
    """Answers the lines of this module's usage."""

    def __init__(self, caller: Caller) -> None:
        self.caller = caller

    def __call__(self, line: str) -> Any:
        if line == "answers":
            return self.read(self.result)
        if line != "run":
            self.work, self.read = self.caller(Path(line))
            return None
        start = time.perf_counter()
        self.result = self.work()
        return time.perf_counter() - start


if __name__ == "__main__":
    interface, feature, source_model = sys.argv[1:]
    step = Steps((python if interface == "python" else PEERS[feature])(feature, source_model))
    for request in sys.stdin:
        print(json.dumps(step(request.rstrip("\n"))), flush=True)
