"""`autonet bench heads`: predict beside ONNX Runtime in float32, from command to file.

Usage: heads_benchmark.py LAUNCHER SCRATCH ROWS RERANKER_FOLDER CLASSIFIER_FOLDER [RUNS]
Prints the figures as JSON. Runs alternate, and times are medians. The export to ONNX
is not timed. Texts are random words of the model's vocabulary, so that no row repeats.
"""

import csv
import json
import os
import random
import resource
import subprocess
import sys
import time
from pathlib import Path
from statistics import median

import numpy as np
import torch
from transformers import AutoModelForSequenceClassification, AutoTokenizer

PEER = Path(__file__).with_name("onnx_heads.py")
THREADS = min(8, len(os.sched_getaffinity(0)))

# The least and the most words in each column.
JOBS = {
    "rerank": {"query": (4, 12), "text": (40, 120)},
    "classify": {"text": (8, 40)},
}


def export(folder: str, target: Path) -> list[str]:
    """Writes model.onnx and tokenizer.json, and returns the vocabulary's words."""
    tokenizer = AutoTokenizer.from_pretrained(folder)
    tokenizer.backend_tokenizer.save(str(target / "tokenizer.json"))
    model = AutoModelForSequenceClassification.from_pretrained(folder).eval()
    sample = tokenizer(
        ["a", "b c"], ["d", "e f"], padding=True, return_tensors="pt"
    ).data
    names = [
        name
        for name in ("input_ids", "attention_mask", "token_type_ids")
        if name in sample
    ]
    torch.onnx.export(
        model,
        tuple(sample[name] for name in names),
        target / "model.onnx",
        input_names=names,
        dynamic_axes={name: {0: "batch", 1: "tokens"} for name in names},
        opset_version=17,
    )
    return sorted(w for w in tokenizer.get_vocab() if w.isascii() and w.isalpha())


def write_input(job: str, words: list[str], rows: int, target: Path) -> None:
    chance = random.Random(1)
    with target.open("w", newline="", encoding="utf-8") as file:
        writer = csv.writer(file)
        writer.writerow(JOBS[job])
        writer.writerows(
            [
                " ".join(chance.choices(words, k=chance.randint(*limits)))
                for limits in JOBS[job].values()
            ]
            for _ in range(rows)
        )


def timed(command: list[str | Path]) -> tuple[float, float]:
    """The elapsed and the CPU seconds of a command."""

    def used() -> float:
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime

    start, before = time.perf_counter(), used()
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    return time.perf_counter() - start, used() - before


def difference(ours: Path, theirs: Path) -> float:
    """The largest difference in a score, or in the best class's probability."""
    logits = np.loadtxt(theirs, delimiter=",", ndmin=2)
    with ours.open(newline="", encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    if logits.shape[1] == 1:
        expected, column = logits[:, 0], "score"
    else:
        expected = np.exp(logits).max(axis=1) / np.exp(logits).sum(axis=1)
        column = "probability"
    return float(np.abs(expected - [float(row[column]) for row in rows]).max())


def measure(
    launcher: str, job: str, model: str, folder: Path, rows: int, runs: int
) -> dict[str, float]:
    folder.mkdir()
    source, ours, theirs = (folder / f"{n}.csv" for n in ("input", "ours", "theirs"))
    write_input(job, export(model, folder), rows, source)
    predict: list[str | Path] = [launcher, "predict", model, source, "--out", ours]
    predict.append("--no-cache")
    peer: list[str | Path] = [sys.executable, PEER, folder / "model.onnx"]
    peer += [folder / "tokenizer.json", source, theirs, str(THREADS)]
    times = [timed(predict) + timed(peer) for _ in range(runs)]
    own, own_cpu, other, other_cpu = (median(each) for each in zip(*times, strict=True))
    return {
        f"{job}Seconds": own,
        f"{job}OnnxSeconds": other,
        f"{job}Ratio": own / other,
        f"{job}CpuSeconds": own_cpu,
        f"{job}CpuRatio": own_cpu / other_cpu,
        f"{job}DifferenceMillionths": 1e6 * difference(ours, theirs),
    }


def main() -> None:
    launcher, scratch, rows, reranker, classifier, *runs = sys.argv[1:]
    figures: dict[str, float] = {"rows": int(rows), "threads": THREADS}
    count = int(runs[0]) if runs else 3
    for job, model in zip(JOBS, (reranker, classifier), strict=True):
        figures |= measure(launcher, job, model, Path(scratch, job), int(rows), count)
    print(json.dumps(figures))


if __name__ == "__main__":
    main()
