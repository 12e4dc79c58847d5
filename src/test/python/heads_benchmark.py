"""`autonet bench heads` and `embeddings`: predict beside ONNX Runtime, command to file.

Usage: heads_benchmark.py LAUNCHER SCRATCH SECONDS JOB=MODEL_FOLDER...
Prints the figures as JSON, for float32 and for 8 bits. Runs alternate, and figures
are medians. Neither the export to ONNX nor the start that fills Autonet's cache is
timed. No row of an input repeats.
"""

import csv
import json
import os
import random
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from statistics import median
from typing import NamedTuple

import numpy as np

HERE = Path(__file__).parent
THREADS = min(8, len(os.sched_getaffinity(0)))
RUNS = 3

DATA = Path(os.environ.get("AUTONET_TEST_DATA") or HERE.parents[3] / "shared", "data")

# The peer runs with the fastest of these graphs and tokens per batch.
SETTINGS = [(graph, tokens) for graph in ("plain", "fused") for tokens in (512, 2048)]

Command = list[str | Path]


class Cost(NamedTuple):
    seconds: float
    cpu_seconds: float
    mebibytes: float


# Gives at least this many rows, if it has them, for a model's tokenizer.json.
Source = Callable[[int, Path], list[dict[str, str]]]


def random_words(**columns: tuple[int, int]) -> Source:
    """Each column has between the least and the most words of the vocabulary."""

    def rows(count: int, tokenizer: Path) -> list[dict[str, str]]:
        vocabulary = json.loads(tokenizer.read_bytes())["model"]["vocab"]
        words = sorted(w for w in vocabulary if w.isascii() and w.isalpha())
        chance = random.Random(1)
        return [
            {
                name: " ".join(chance.choices(words, k=chance.randint(*limits)))
                for name, limits in columns.items()
            }
            for _ in range(count)
        ]

    return rows


def real_text(name: str, split: Callable[[str], list[str]]) -> Source:
    """The different texts in a file of the test data, shuffled."""

    def rows(_count: int, _tokenizer: Path) -> list[dict[str, str]]:
        if not (DATA / name).exists():
            sys.exit(f"{DATA / name} is missing; set AUTONET_TEST_DATA")
        texts = split((DATA / name).read_text(encoding="utf-8"))
        unique = sorted({text.strip() for text in texts} - {""})
        random.Random(1).shuffle(unique)
        return [{"text": text} for text in unique]

    return rows


def queries(table: str) -> list[str]:
    return [row["text"] for row in csv.DictReader(table.splitlines(keepends=True))]


def passages(book: str) -> list[str]:
    words = book.split()
    return [" ".join(words[i : i + 160]) for i in range(0, len(words), 160)]


def log_lines(count: int, _tokenizer: Path) -> list[dict[str, str]]:
    """One to four events of a server's log. Numbers and paths take many tokens."""
    chance = random.Random(1)

    def event() -> str:
        verb = chance.choice(["read", "wrote", "could not open", "timed out on"])
        path = f"/srv/orders/{chance.getrandbits(24):06x}.json"
        return f"worker-{chance.randrange(64)} {verb} {path} after {chance.randrange(9000)} ms"

    return [
        {"text": "; ".join(event() for _ in range(chance.randint(1, 4)))}
        for _ in range(count)
    ]


# The rows for each of SECONDS, and their source. HeadsBenchmark.java names the jobs.
JOBS: dict[str, tuple[int, Source]] = {
    "rerank": (200, random_words(query=(4, 12), text=(40, 120))),
    "classify": (200, random_words(text=(8, 40))),
    "queries": (300, real_text("banking77/train.csv", queries)),
    "passages": (20, real_text("shakespeare/input.txt", passages)),
    "speeches": (80, real_text("shakespeare/input.txt", lambda t: t.split("\n\n"))),
    "words": (150, random_words(text=(4, 20))),
    "logs": (60, log_lines),
}


def write_input(rows: list[dict[str, str]], target: Path) -> Path:
    with target.open("w", newline="", encoding="utf-8") as file:
        writer = csv.DictWriter(file, rows[0].keys())
        writer.writeheader()
        writer.writerows(rows)
    return target


def timed(command: Command) -> Cost:
    """A child's peak memory is at least this process's, which therefore stays small."""
    start = time.perf_counter()
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"{command[:3]} failed")
    unit = 2**20 if sys.platform == "darwin" else 2**10
    return Cost(
        time.perf_counter() - start,
        usage.ru_utime + usage.ru_stime,
        usage.ru_maxrss / unit,
    )


def peer(
    graphs: Path, precision: str, sample: Path, source: Path, target: Path
) -> Command:
    """The command with the setting that is fastest on the sample."""

    def command(setting: tuple[str, int], rows: Path) -> Command:
        graph = graphs / f"{setting[0]}-{precision}.onnx"
        files = [HERE / "onnx_encoder.py", graph, graphs / "tokenizer.json"]
        return [sys.executable, *files, rows, target, str(THREADS), str(setting[1])]

    best = min(SETTINGS, key=lambda setting: timed(command(setting, sample)).seconds)
    print(f"ONNX Runtime, {precision}: {best}", file=sys.stderr)
    return command(best, source)


def error(results: Path, exact: Path) -> float:
    """The mean of 1 - cosine, or of the error in a score or the top probability."""
    values, expected = np.load(results), np.load(exact)
    if expected.shape[1] > 100:
        return float(1 - np.einsum("rf,rf->r", values, expected, dtype=float).mean())
    if expected.shape[1] > 1:
        # The peer writes logits, and predict the probabilities.
        values = values if results.stem == "ours" else softmax(values)
        expected = softmax(expected)
    return float(np.abs(values.reshape(expected.shape) - expected).mean())


def softmax(logits: np.ndarray) -> np.ndarray:
    return np.exp(logits) / np.exp(logits).sum(axis=1, keepdims=True)


def measure(
    launcher: str, job: str, model: str, graphs: Path, count: int
) -> dict[str, float]:
    rows = JOBS[job][1](count, graphs / "tokenizer.json")[:count]
    source, ours = write_input(rows, graphs / "input.csv"), graphs / "ours.npy"
    sample = write_input(rows[: 1 + len(rows) // 4], graphs / "sample.csv")
    figures: dict[str, float] = {f"{job}Rows": len(rows)}
    for precision, name in (("none", job), ("int8", f"{job}Int8")):
        theirs = graphs / f"{precision}.npy"
        flags: Command = ["--out", ours, "--no-cache", "--truncate"]
        flags += ["--quantize", precision]
        flags += ["--probabilities"] if job == "classify" else []
        one_row = write_input(rows[:1], graphs / "row.csv")
        timed([launcher, "predict", model, one_row, *flags])
        predict: Command = [launcher, "predict", model, source, *flags]
        other = peer(graphs, precision, sample, source, theirs)
        runs = [timed(predict) + timed(other) for _ in range(RUNS)]
        medians = [median(each) for each in zip(*runs, strict=True)]
        own, onnx = Cost(*medians[:3]), Cost(*medians[3:])
        exact = graphs / "none.npy"
        figures |= {
            f"{name}Seconds": own.seconds,
            f"{name}OnnxSeconds": onnx.seconds,
            f"{name}Ratio": own.seconds / onnx.seconds,
            f"{name}CpuRatio": own.cpu_seconds / onnx.cpu_seconds,
            f"{name}MiB": own.mebibytes,
            f"{name}OnnxMiB": onnx.mebibytes,
            f"{name}MemoryRatio": own.mebibytes / onnx.mebibytes,
            f"{name}ErrorMillionths": 1e6 * error(ours, exact),
        }
    figures[f"{job}Int8OnnxErrorMillionths"] = 1e6 * error(theirs, exact)
    return figures


def ranges(figures: dict[str, float], jobs: list[str]) -> dict[str, float]:
    """The lowest and highest of each ratio over the jobs, for each precision."""
    return {
        f"{label}{precision}{ratio}": bound(
            figures[f"{job}{precision}{ratio}"] for job in jobs
        )
        for label, bound in (("lowest", min), ("highest", max))
        for precision in ("", "Int8")
        for ratio in ("Ratio", "CpuRatio", "MemoryRatio")
    }


def main() -> None:
    launcher, scratch, seconds, *jobs = sys.argv[1:]
    figures: dict[str, float] = {"threads": THREADS}
    exported: dict[str, Path] = {}
    for job, model in (each.split("=", 1) for each in jobs):
        graphs = exported.setdefault(model, Path(scratch, job))
        if not graphs.exists():
            graphs.mkdir()
            timed([sys.executable, HERE / "onnx_encoder_export.py", model, graphs])
        figures |= measure(launcher, job, model, graphs, JOBS[job][0] * int(seconds))
    print(json.dumps(figures | ranges(figures, [j.split("=")[0] for j in jobs])))


if __name__ == "__main__":
    main()
