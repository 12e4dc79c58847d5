"""The inputs and commands that batch_benchmark.py times."""

import csv
import os
import random
from dataclasses import dataclass
from pathlib import Path

from batch_network import LAUNCHER, SLOWDOWN, Run

CORPUS = Path(LAUNCHER).parent / os.environ.get("AUTONET_TEST_DATA", "../shared") / "data/shakespeare/input.txt"
QUERIES = CORPUS.parents[1] / "banking77/train.csv"
# Those of docs/guides/label.md.
TOPICS = (
    "age_limit,apple_pay_or_google_pay,cancel_transfer,card_arrival,"
    "exchange_rate,lost_or_stolen_card,request_refund,terminate_account"
)
QUESTION = "Classify the message of a bank's customer. Answer with one of: {choices}. Message: {text}"
ENCODER = "sentence-transformers/all-MiniLM-L6-v2"
LABELS = ("early", "middle", "late")
# The default piece time and timeout, slowed like everything else.
PURCHASE = ["--budget", "100", "--piece-time", f"{10 * SLOWDOWN}s", "--timeout", f"{60 * SLOWDOWN}s"]


@dataclass
class Job:
    """A model over passages of the corpus. The speed is that of a 2 GHz core, and only sets the number of rows."""

    model: str
    words_per_row: int
    rows_per_second: float
    flags: list[str]

    def rows(self, cpu_seconds: float) -> int:
        return round(cpu_seconds * self.rows_per_second)

    def write(self, folder: Path, rows: int, seed: int = 1) -> Path:
        """Writes distinct passages. With the same seed, a shorter file is the start of a longer one."""
        words = CORPUS.read_text().split()
        starts = list(range(len(words) - self.words_per_row))
        random.Random(seed).shuffle(starts)
        if rows > len(starts):
            raise ValueError(f"the corpus has only {len(starts)} passages; lower --seconds")
        file = folder / f"rows-{seed}-{rows}.csv"
        with file.open("w", newline="") as table:
            writer = csv.writer(table)
            writer.writerow(["text", "place"])
            for i in starts[:rows]:
                writer.writerow([" ".join(words[i : i + self.words_per_row]), LABELS[len(LABELS) * i // len(words)]])
        return file

    def local(self, file: Path, out: Path) -> list[str]:
        return ["predict", self.model, str(file), "--out", str(out), "--no-cache", *self.flags]

    def infer(self, published: str, file: Path) -> list[str]:
        return ["infer", "--model", published, "--input", str(file), *self.flags]

    def purchase(self, published: str, file: Path, out: Path) -> list[str]:
        return [*self.infer(published, file), "--out", str(out), "--no-cache", *PURCHASE]

    def agrees(self, local: Run, bought: Run, rows: int) -> bool:
        """The local run may have had more rows."""
        expected, actual = Path(local.result["file"]), Path(bought.result["file"])
        with actual.open(newline="", encoding="utf-8") as table:
            complete = sum(1 for _ in csv.reader(line.replace("\0", "") for line in table)) == 1 + rows
        return complete and expected.read_bytes().startswith(actual.read_bytes())

    def further_rows(self, bought: Run) -> int:
        """The rows that were computed more than once."""
        return int(bought.result["checkedRows"] + bought.result["repeated"])


class Training(Job):
    """A head on the frozen encoder, which learns from which third of the corpus a passage comes."""

    def local(self, file: Path, out: Path) -> list[str]:
        return ["train", str(file), "--model", self.model, "--out", str(out), *self.flags]

    def purchase(self, published: str, file: Path, out: Path) -> list[str]:
        return [*self.local(file, out), "--buy-features", "--publish-data", "--publish-model", *PURCHASE]

    def agrees(self, local: Run, bought: Run, rows: int) -> bool:
        return bool(local.result["model"] == bought.result["model"])

    def further_rows(self, bought: Run) -> int:
        return sum(bought.result["features"][key] for key in ("checked", "repeated", "computedHere"))


class Labelling(Job):
    """A language model labels bank queries, and a head on the frozen encoder learns the labels. Only the time matters here."""

    def write(self, folder: Path, rows: int, seed: int = 1) -> Path:
        with QUERIES.open(newline="", encoding="utf-8") as table:
            texts = list(dict.fromkeys(row["text"] for row in csv.DictReader(table)))
        random.Random(seed).shuffle(texts)
        if rows > len(texts):
            raise ValueError(f"there are only {len(texts)} queries; lower --seconds")
        file = folder / f"rows-{seed}-{rows}.csv"
        with file.open("w", newline="", encoding="utf-8") as table:
            csv.writer(table).writerows([text] for text in ["text", *texts[:rows]])
        return file

    def training(self, out: Path) -> list[str]:
        return ["train", str(out), "--model", ENCODER, "--text", "text", "--label", "choice", "--out", f"{out}-model"]


JOBS = {
    "embed": Job(ENCODER, 90, 12, []),
    "generate": Job("HuggingFaceTB/SmolLM2-135M", 12, 1.6, ["--max-tokens", "64"]),
    "features": Training(ENCODER, 90, 12, ["--text", "text", "--label", "place"]),
    "label": Labelling(
        "HuggingFaceTB/SmolLM2-135M-Instruct",
        0,
        5,
        # Without sampling, so small a model gives most texts one topic, from which nothing can be trained.
        ["--chat", "--temperature", "1", "--template", QUESTION, "--choices", TOPICS, "--keep", "text"],
    ),
}
