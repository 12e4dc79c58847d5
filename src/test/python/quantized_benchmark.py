"""`autonet bench int8` and `int4`: serve with quantized weights beside llama.cpp.

Usage: quantized_benchmark.py QUANTIZATION SCRATCH NAME=MODEL_FOLDER [RUNS], with a
SmolLM2 model, on Linux. GGUF files that SCRATCH already has are used.
Prints the figures as JSON. Times are elapsed, include the prompt, and are medians.
Runs of a workload alternate. Prompts are random, so that none is cached.
"""

import http.client
import json
import os
import random
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from statistics import fmean, median
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from gguf_writer import write_gguf

HOME = Path(__file__).resolve().parents[3]
PEER = HOME / "src/test/resources/computer/autonet/app/bench/llama_cpp_peer.py"
THREADS = min(8, len(os.sched_getaffinity(0)))
END_TOKEN = "2"
ORDINARY_TOKENS = range(100, 49_000)
# Ratios are against the fastest of these formats, and for memory against the last.
PEER_FORMATS = {"int8": ["Q8_0"], "int4": ["Q4_0", "Q4_K_M"]}
# One of llama.cpp's ways to load. Mapped weights that it repacks would be resident twice.
READ = 0

Options = dict[str, int]
Figures = dict[str, float | str]


class Workload(NamedTuple):
    streams: int
    prompt_tokens: int
    new_tokens: int

    def counted_tokens(self) -> int:
        return self.streams * max(self.prompt_tokens, self.new_tokens)

    def peer_options(self) -> list[Options]:
        """The configurations to try. Their context is no larger than needed."""
        context = self.streams * (self.prompt_tokens + self.new_tokens)
        return [
            {
                "load_mode": READ,
                "n_ctx": max(256, context),
                "n_seq_max": self.streams,
                "flash_attn_type": flash,
                "kv_unified": unified,
                "n_ubatch": batch,
            }
            for flash in (0, 1)
            for unified in ((0, 1) if self.streams > 1 else (1,))
            for batch in ((64, 512) if self.prompt_tokens > 64 else (128,))
        ]


FIRST_TOKEN = Workload(1, 16, 1)
WORKLOADS = {
    "oneStream": Workload(1, 16, 64),
    "eightStreams": Workload(8, 16, 64),
    "prompt": Workload(1, 512, 1),
}


class Child:
    def __init__(self, *command: str) -> None:
        self.started = time.perf_counter()
        self.process = subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )

    def read_line(self) -> str:
        assert self.process.stdout
        line: str = self.process.stdout.readline()
        if not line:
            raise RuntimeError(f"{self.process.args!r} has ended")
        return line.strip()

    def peak_megabytes(self) -> float:
        """Resident memory, mapped weights included."""
        status = Path(f"/proc/{self.process.pid}/status").read_text().split()
        return int(status[status.index("VmHWM:") + 1]) * 1.024e-3

    def close(self) -> None:
        self.process.terminate()
        self.process.wait()


class Server(Child):
    def __init__(self, model: str, quantization: str) -> None:
        options = [f"--quantize={quantization}", f"--threads={THREADS}", "--port=0"]
        super().__init__(str(HOME / "autonet"), "serve", model, *options)
        while not (line := self.read_line()).startswith("listening"):
            pass
        self.url = urlsplit(line.split()[1])

    def post(self, request: dict[str, object]) -> Any:
        headers = {"Content-Type": "application/json"}
        with closing(http.client.HTTPConnection(self.url.netloc, timeout=900)) as link:
            link.request("POST", "/v1/completions", json.dumps(request), headers)
            return json.load(link.getresponse())

    def loss(self, tokens: list[int]) -> float:
        """The mean cross entropy of all tokens but the first."""
        request = {"prompt": tokens, "max_tokens": 0, "echo": True, "logprobs": 0}
        answer = self.post(request)
        if "choices" not in answer:
            raise RuntimeError(f"a refusal: {answer}")
        scores = answer["choices"][0]["logprobs"]["token_logprobs"]
        assert len(scores) == len(tokens)
        return -fmean(scores[1:])

    def complete(self, work: Workload) -> None:
        request = {
            "prompt": random.choices(ORDINARY_TOKENS, k=work.prompt_tokens),
            "max_tokens": work.new_tokens,
            "temperature": 0,
            "logit_bias": {END_TOKEN: -100},
        }
        answer = self.post(request)
        if answer.get("usage", {}).get("completion_tokens") != work.new_tokens:
            raise RuntimeError(f"an incomplete answer: {answer}")

    def run(self, work: Workload) -> float:
        start = time.perf_counter()
        with ThreadPoolExecutor(work.streams) as clients:
            list(clients.map(self.complete, [work] * work.streams))
        return time.perf_counter() - start


class Peer(Child):
    def __init__(self) -> None:
        super().__init__(sys.executable, str(PEER))
        self.version = self.read_line()
        # Python's own memory does not count against llama.cpp.
        self.python_megabytes = self.peak_megabytes()

    def call(self, *request: object) -> float:
        print(json.dumps(request), file=self.process.stdin, flush=True)
        return float(self.read_line())

    def load(self, file: str, options: Options) -> "Peer":
        self.call("load_file", file, THREADS, options)
        return self

    def run(self, work: Workload) -> float:
        return self.call("streams", *work)


def first_start_seconds(model: str, quantization: str) -> float:
    """To the first token, with an empty cache. start_benchmark.py has later starts."""
    with closing(Server(model, quantization)) as server:
        server.run(FIRST_TOKEN)
        seconds = time.perf_counter() - server.started
    # Writing the new files to disk would slow what follows.
    os.sync()
    return seconds


def tune(file: str, work: Workload) -> tuple[Options, float]:
    """The peer's fastest options, and the least memory that it needs with any."""
    candidates = work.peer_options()
    seconds, megabytes = [], []
    for options in candidates:
        with closing(Peer().load(file, options)) as peer:
            peer.run(FIRST_TOKEN)
            seconds.append(peer.run(work))
            megabytes.append(peer.peak_megabytes() - peer.python_megabytes)
    return candidates[seconds.index(min(seconds))], min(megabytes)


def compare(
    model: str, quantization: str, files: list[str], work: Workload, runs: int
) -> Figures:
    """Memory is the peak of a new process after one run, which is also the warm-up."""
    tuned = {file: tune(file, work) for file in files}
    with ExitStack() as stack:
        sides: list[Server | Peer] = [Server(model, quantization)]
        stack.callback(sides[0].close)
        for file, (options, _) in tuned.items():
            sides.append(stack.enter_context(closing(Peer())).load(file, options))
        for side in sides:
            side.run(work)
        memory = sides[0].peak_megabytes()
        times = [[side.run(work) for side in sides] for _ in range(runs)]
    own, *others = (median(side) for side in zip(*times, strict=True))
    figures: Figures = {
        "TokensPerSecond": work.counted_tokens() / own,
        "SpeedRatio": min(others) / own,
        "Megabytes": memory,
        "MemoryRatio": memory / tuned[files[-1]][1],
    }
    for file, seconds in zip(files, others, strict=True):
        peer = "Peer" + Path(file).stem
        figures[peer + "TokensPerSecond"] = work.counted_tokens() / seconds
        figures[peer + "Megabytes"] = tuned[file][1]
        figures[peer + "Options"] = json.dumps(tuned[file][0])
    return figures


def gguf_file(model: str, scratch: Path, kind: str) -> str:
    file = scratch / f"{kind}.gguf"
    if not file.exists():
        partial = file.with_suffix(".part")
        if kind == "BF16":
            write_gguf(Path(model), partial, kind, tokenizer=False)
        else:
            source = gguf_file(model, scratch, "BF16")
            with closing(Peer()) as peer:
                peer.call("quantize", source, str(partial), kind)
        partial.rename(file)
    return str(file)


def isolate(scratch: str) -> None:
    """Gives Autonet an empty cache, and both sides their default settings."""
    os.environ["XDG_CACHE_HOME"] = scratch
    for name in ("AUTONET_API_KEY", "AUTONET_MODEL_CACHE_GIB", "OMP_NUM_THREADS"):
        os.environ.pop(name, None)


def main(quantization: str, scratch: str, model: str, runs: str = "3") -> None:
    isolate(scratch)
    folder = model.split("=", 1)[1]
    kinds = PEER_FORMATS[quantization]
    files = [gguf_file(folder, Path(scratch), kind) for kind in kinds]
    Path(scratch, "BF16.gguf").unlink(missing_ok=True)
    with closing(Peer()) as peer:
        figures: Figures = {"peer": f"llama-cpp-python {peer.version}"}
    figures["threads"] = THREADS
    figures["firstStartSeconds"] = first_start_seconds(folder, quantization)
    for name, work in WORKLOADS.items():
        print(f"measuring {name}", file=sys.stderr)
        results = compare(folder, quantization, files, work, int(runs))
        figures |= {name + key: value for key, value in results.items()}
    print(json.dumps(figures))


if __name__ == "__main__":
    main(*sys.argv[1:])
