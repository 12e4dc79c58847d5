"""`autonet bench start`: a language model's second start, beside llama.cpp's.

Usage: start_benchmark.py KEPT RUNS JOB..., on Linux. A job is
NAME,MODEL,QUANTIZATION,SENTENCES,FOLDER. The folder KEPT holds the GGUF files for the
next run. Prints the figures as JSON. Times are medians of alternating runs.
"""

import itertools
import json
import subprocess
import sys
import time
from contextlib import closing
from pathlib import Path
from statistics import median
from typing import NamedTuple

from gguf_writer import write_gguf
from quantized_benchmark import Options, Peer
from serving_job import LAUNCHER, THREADS, autonet, request, running

TUNING_RUNS = 2
PEER_FORMATS = {"none": ["F16", "BF16"], "int8": ["Q8_0"], "int4": ["Q4_0"]}
# llama.cpp's load mode that maps the file.
MAPPED = 1
PEER_OPTIONS = {"load_mode": MAPPED, "n_ctx": 512, "n_seq_max": 1}
SENTENCE = "The ferry leaves the harbour at noon and reaches the island before dark. "


class Job(NamedTuple):
    model: str
    folder: Path
    quantization: str
    sentences: int

    def messages(self) -> list[dict[str, str]]:
        question = SENTENCE * self.sentences + "What is the capital of France?"
        return [
            {"role": "system", "content": "You are a helpful assistant."},
            {"role": "user", "content": question},
        ]


class Start(NamedTuple):
    seconds: float
    prompt_tokens: int


def gguf_file(kept: Path, job: Job, kind: str) -> Path:
    file = kept / f"{Path(job.model).name}-{kind}.gguf"
    if not file.exists():
        kept.mkdir(parents=True, exist_ok=True)
        draft, source = file.with_suffix(".part"), file.with_suffix(".source")
        if job.quantization == "none":
            write_gguf(job.folder, draft, kind, tokenizer=True)
        else:
            write_gguf(job.folder, source, "BF16", tokenizer=True)
            with closing(Peer()) as peer:
                peer.call("quantize", str(source), str(draft), kind)
            source.unlink()
        draft.rename(file)
    return file


def start_server(job: Job) -> Start:
    """From the command to the first token of a chat over HTTP."""
    server = autonet(job.model, f"--quantize={job.quantization}")
    chat = {
        "model": job.model,
        "messages": job.messages(),
        "temperature": 0,
        "max_tokens": 1,
    }
    began = time.perf_counter()
    with running(server):
        answer = request(server, "/v1/chat/completions", chat)
        return Start(time.perf_counter() - began, answer["usage"]["prompt_tokens"])


def start_peer(job: Job, file: Path, options: Options) -> Start:
    """From opening the file to the first token. Python's own start does not count."""
    with closing(Peer()) as peer:
        began = time.perf_counter()
        tokens = peer.load(str(file), PEER_OPTIONS | options).call("chat", job.messages())
        return Start(time.perf_counter() - began, int(tokens))


def fastest_peer(kept: Path, job: Job) -> tuple[Path, Options]:
    files = [gguf_file(kept, job, kind) for kind in PEER_FORMATS[job.quantization]]
    repacking = [0] if job.quantization == "none" else [0, 1]
    candidates = [
        (file, {"flash_attn_type": flash, "use_extra_bufts": repack})
        for file, flash, repack in itertools.product(files, [0, 1], repacking)
    ]
    return min(
        candidates,
        key=lambda each: min(start_peer(job, *each) for _ in range(TUNING_RUNS)),
    )


def measure(kept: Path, job: Job, runs: int) -> dict[str, float | str]:
    file, options = fastest_peer(kept, job)
    # The first start fills the cache.
    start_server(job)
    pairs = [(start_server(job), start_peer(job, file, options)) for _ in range(runs)]
    for ours, theirs in pairs:
        if ours.prompt_tokens != theirs.prompt_tokens:
            sys.exit(f"the two sides did unequal work: {ours} and {theirs}")
    seconds = median(ours.seconds for ours, _ in pairs)
    peer_seconds = median(theirs.seconds for _, theirs in pairs)
    ratios = [ours.seconds / theirs.seconds for ours, theirs in pairs]
    return {
        "Seconds": seconds,
        "PeerSeconds": peer_seconds,
        "Ratio": seconds / peer_seconds,
        "RatioRange": f"{min(ratios):.2f} to {max(ratios):.2f}",
        "PeerSettings": f"{file.name} {json.dumps(options)}",
        "PromptTokens": pairs[0][0].prompt_tokens,
    }


def main(kept: str, runs: str, *jobs: str) -> None:
    # Builds the program and its class archive, if they are still missing.
    subprocess.run([LAUNCHER, "--version"], stdout=sys.stderr, check=True)
    figures: dict[str, float | str] = {"threads": THREADS}
    for words in jobs:
        name, model, quantization, sentences, folder = words.split(",", 4)
        print(f"measuring {name}", file=sys.stderr)
        job = Job(model, Path(folder), quantization, int(sentences))
        results = measure(Path(kept), job, int(runs))
        figures |= {name + key: value for key, value in results.items()}
    print(json.dumps(figures))


if __name__ == "__main__":
    main(*sys.argv[1:])
