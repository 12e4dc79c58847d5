"""`autonet bench start`: a language model's second start, beside llama.cpp's server.

Usage: start_benchmark.py RUNS JOB..., on Linux, after src/test/build-llama-server. A job is
NAME,MODEL,QUANTIZATION,SENTENCES,FOLDER.
Prints the figures as JSON. A start lasts from the command to the first token of a chat over
HTTP. Times are medians of alternating runs. The GGUF files are kept for the next run.
"""

import itertools
import json
import subprocess
import sys
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median
from typing import NamedTuple

from gguf_writer import write_gguf
from serving_job import LAUNCHER, THREADS, Server, autonet, free_port, request, running

PEER = Path.home() / ".cache/autonet/llm-servers"
KERNELS = PEER / "libggml-native.so"
PEER_ENVIRONMENT = {"LD_PRELOAD": str(KERNELS)}
TUNING_RUNS = 2
PEER_FORMATS = {"none": ["F16", "BF16"], "int8": ["Q8_0"], "int4": ["Q4_0"]}
PEER_FLAGS = (
    f"--threads {THREADS} --ctx-size 512 --parallel 1 --mmap --no-warmup --fit off"
    " --cache-ram 0 --no-ui --log-disable"
)
SENTENCE = "The ferry leaves the harbour at noon and reaches the island before dark. "


class Job(NamedTuple):
    model: str
    folder: Path
    quantization: str
    sentences: int


class Start(NamedTuple):
    seconds: float
    prompt_tokens: int
    token: str


def gguf_file(job: Job, kind: str) -> Path:
    file = PEER / "models" / f"{Path(job.model).name}-{kind}.gguf"
    if not file.exists():
        file.parent.mkdir(exist_ok=True)
        draft, source = file.with_suffix(".part"), file.with_suffix(".source")
        if job.quantization == "none":
            write_gguf(job.folder, draft, kind, tokenizer=True)
        else:
            write_gguf(job.folder, source, "BF16", tokenizer=True)
            command = [PEER / "llama/bin/llama-quantize", source, draft, kind]
            subprocess.run(command, env=PEER_ENVIRONMENT, capture_output=True, check=True)
            source.unlink()
        draft.rename(file)
    return file


def llama_server(file: Path, flags: str) -> Server:
    port = free_port()
    options = f"--port {port} {PEER_FLAGS} {flags}".split()
    command = [PEER / "llama/bin/llama-server", "--model", file, *options]
    return Server(command, PEER_ENVIRONMENT, port)


def start(server: Server, job: Job) -> Start:
    question = SENTENCE * job.sentences + "What is the capital of France?"
    chat = {
        "model": job.model,
        "messages": [{"role": "user", "content": question}],
        "temperature": 0,
        "max_tokens": 1,
    }
    began = time.perf_counter()
    with running(server):
        answer = request(server, "/v1/chat/completions", chat)
        seconds = time.perf_counter() - began
    token = answer["choices"][0]["message"]["content"]
    return Start(seconds, answer["usage"]["prompt_tokens"], token)


def fastest_peer(job: Job) -> tuple[str, Callable[[], Server]]:
    repacking = [""] if job.quantization == "none" else ["--repack", "--no-repack"]
    peers = {
        f"{kind} {flags}": partial(llama_server, gguf_file(job, kind), flags)
        for kind, repack, flash in itertools.product(
            PEER_FORMATS[job.quantization], repacking, ["on", "off"]
        )
        for flags in [f"--flash-attn {flash} {repack}".strip()]
    }
    best = min(
        peers,
        key=lambda name: min(start(peers[name](), job) for _ in range(TUNING_RUNS)),
    )
    return best, peers[best]


def measure(job: Job, runs: int) -> dict[str, float | str]:
    own = partial(autonet, job.model, f"--quantize={job.quantization}")
    # The first start fills the cache.
    start(own(), job)
    settings, peer = fastest_peer(job)
    pairs = [(start(own(), job), start(peer(), job)) for _ in range(runs)]
    for ours, theirs in pairs:
        if ours.prompt_tokens != theirs.prompt_tokens:
            sys.exit(f"the servers did unequal work: {ours} and {theirs}")
    seconds = median(ours.seconds for ours, _ in pairs)
    peer_seconds = median(theirs.seconds for _, theirs in pairs)
    ratios = [ours.seconds / theirs.seconds for ours, theirs in pairs]
    return {
        "Seconds": seconds,
        "PeerSeconds": peer_seconds,
        "Ratio": seconds / peer_seconds,
        "RatioRange": f"{min(ratios):.2f} to {max(ratios):.2f}",
        "PeerSettings": settings,
        "PromptTokens": pairs[0][0].prompt_tokens,
        "EqualTokens": all(ours.token == theirs.token for ours, theirs in pairs),
    }


def main(runs: str, *jobs: str) -> None:
    if not KERNELS.exists():
        sys.exit("llama.cpp's server has no kernels for this processor")
    # Builds the program and its class archive, if they are still missing.
    subprocess.run([LAUNCHER, "--version"], stdout=sys.stderr, check=True)
    figures: dict[str, float | str] = {"threads": THREADS}
    for job in jobs:
        name, model, quantization, sentences, folder = job.split(",", 4)
        print(f"measuring {name}", file=sys.stderr)
        results = measure(Job(model, Path(folder), quantization, int(sentences)), int(runs))
        figures |= {name + key: value for key, value in results.items()}
    print(json.dumps(figures))


if __name__ == "__main__":
    main(*sys.argv[1:])
