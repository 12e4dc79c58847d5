"""`autonet bench int4-loss`: how much quantizing raises the loss, beside llama.cpp.

Usage: quantized_loss.py QUANTIZATION SCRATCH NAME=MODEL_FOLDER..., on Linux.
Prints the figures as JSON, in nats per token. Every side scores the same windows.
Each window's loss is kept in SCRATCH, so a second run computes only what is missing.
"""

import json
import os
import subprocess
import sys
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from statistics import fmean, stdev

from quantized_benchmark import (
    HOME,
    PEER_FORMATS,
    Figures,
    Peer,
    Server,
    gguf_file,
    isolate,
)
from tokenizers import Tokenizer

WINDOWS_PER_TEXT = 10
SCORED_TOKENS = 512
# Release 0.5. Its manual is younger than the models, so they have not been trained on it.
RELEASE = "039addd5"
# The engines' unquantized losses differ by less if the conversion to GGUF is right.
TOLERANCE = 0.01

Window = list[int]


def git(*arguments: str) -> str:
    return subprocess.check_output(["git", *arguments], cwd=HOME, encoding="utf-8")


def texts() -> list[str]:
    data = HOME / os.environ.get("AUTONET_TEST_DATA", "../shared")
    plays = data / "data/shakespeare/input.txt"
    if not plays.exists():
        sys.exit(f"there is no {plays}; see Test data in CONTRIBUTING.md")
    files = git("ls-tree", "--name-only", RELEASE, "docs/").split()
    pages = [f"{RELEASE}:{file}" for file in files if file.endswith(".md")]
    return [plays.read_text(), git("show", *pages)]


def windows(folder: str) -> list[Window]:
    """Evenly spaced in each text."""
    tokenizer = Tokenizer.from_file(str(Path(folder, "tokenizer.json")))
    result = []
    for text in texts():
        for i in range(WINDOWS_PER_TEXT):
            start = len(text) * (2 * i + 1) // (2 * WINDOWS_PER_TEXT)
            piece = text[start : start + 16 * SCORED_TOKENS]
            tokens = tokenizer.encode(piece, add_special_tokens=False).ids
            assert len(tokens) > SCORED_TOKENS
            result.append(tokens[: SCORED_TOKENS + 1])
    return result


def kept(file: Path, compute: Callable[[], list[float]]) -> list[float]:
    if not file.exists():
        print(f"measuring {file}", file=sys.stderr)
        file.write_text(json.dumps(compute()))
    losses: list[float] = json.loads(file.read_text())
    return losses


class Scorer:
    """The mean loss of each window for one model."""

    def __init__(self, folder: str, scratch: Path) -> None:
        scratch.mkdir(exist_ok=True)
        self.folder = folder
        self.scratch = scratch
        self.windows = windows(folder)

    def own(self, quantization: str, count: int | None = None) -> list[float]:
        def compute() -> list[float]:
            with closing(Server(self.folder, quantization)) as server:
                return [server.loss(window) for window in self.windows[:count]]

        return kept(self.scratch / f"{quantization}.json", compute)

    def peer(self, kind: str) -> list[float]:
        def compute() -> list[float]:
            file = gguf_file(self.folder, self.scratch, kind)
            options = {"n_ctx": SCORED_TOKENS, "n_seq_max": 1}
            with closing(Peer().load(file, options)) as peer:
                return [peer.call("loss", window) for window in self.windows]

        return kept(self.scratch / f"{kind}.json", compute)


def compare(scorer: Scorer, quantization: str) -> Figures:
    reference = scorer.peer("BF16")
    peer = scorer.peer(PEER_FORMATS[quantization][0])
    for file in scorer.scratch.glob("*.gguf"):
        file.unlink()
    if abs(scorer.own("none", 1)[0] - reference[0]) > TOLERANCE:
        sys.exit("the engines disagree on the unquantized model")
    own = scorer.own(quantization)
    differences = [a - b for a, b in zip(own, peer, strict=True)]
    return {
        "tokens": len(own) * SCORED_TOKENS,
        "unquantizedLoss": fmean(reference),
        "rise": fmean(own) - fmean(reference),
        "peerRise": fmean(peer) - fmean(reference),
        "standardErrorOfDifference": stdev(differences) / len(differences) ** 0.5,
    }


def main(quantization: str, scratch: str, *models: str) -> None:
    isolate(scratch)
    os.environ.setdefault("AUTONET_HEAP", "9g")
    figures: Figures = {}
    for model in models:
        name, folder = model.split("=", 1)
        short = name.split("/")[-1]
        results = compare(Scorer(folder, Path(scratch, short)), quantization)
        figures |= {f"{short} {key}": value for key, value in results.items()}
    print(json.dumps(figures))


if __name__ == "__main__":
    main(*sys.argv[1:])
