"""`autonet bench int8`: serve with 8-bit weights beside llama.cpp's Q8_0.

Usage: int8_benchmark.py MODEL_FOLDER SCRATCH [RUNS], with a SmolLM2 model, on Linux.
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
from contextlib import closing
from pathlib import Path
from statistics import median
from typing import NamedTuple
from urllib.parse import urlsplit

HOME = Path(__file__).resolve().parents[3]
PEER = HOME / "src/main/resources/computer/autonet/app/bench/llama_cpp_peer.py"
THREADS = min(8, len(os.sched_getaffinity(0)))
END_TOKEN = "2"
ORDINARY_TOKENS = range(100, 49_000)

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
    def __init__(self, model: str) -> None:
        options = ["--quantize=int8", f"--threads={THREADS}", "--port=0"]
        super().__init__(str(HOME / "autonet"), "serve", model, *options)
        while not (line := self.read_line()).startswith("listening"):
            pass
        self.url = urlsplit(line.split()[1])

    def complete(self, work: Workload) -> None:
        request = {
            "prompt": random.choices(ORDINARY_TOKENS, k=work.prompt_tokens),
            "max_tokens": work.new_tokens,
            "temperature": 0,
            "logit_bias": {END_TOKEN: -100},
        }
        headers = {"Content-Type": "application/json"}
        with closing(http.client.HTTPConnection(self.url.netloc, timeout=300)) as link:
            link.request("POST", "/v1/completions", json.dumps(request), headers)
            answer = json.load(link.getresponse())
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
        # Python's own time and memory do not count against llama.cpp.
        self.started = time.perf_counter()
        self.python_megabytes = self.peak_megabytes()

    def call(self, *request: object) -> float:
        print(json.dumps(request), file=self.process.stdin, flush=True)
        return float(self.read_line())

    def load(self, file: str, options: Options) -> "Peer":
        self.call("load_file", file, THREADS, options)
        return self

    def run(self, work: Workload) -> float:
        return self.call("streams", *work)


def first_token_seconds(child: Server | Peer) -> float:
    with closing(child):
        child.run(FIRST_TOKEN)
        return time.perf_counter() - child.started


def starts(model: str, file: str, runs: int) -> Figures:
    first = first_token_seconds(Server(model))
    # Writing the new files to disk would slow what follows.
    os.sync()
    own = median(first_token_seconds(Server(model)) for _ in range(runs))
    other = min(
        median(first_token_seconds(Peer().load(file, options)) for _ in range(runs))
        for options in FIRST_TOKEN.peer_options()
    )
    return {
        "firstStartSeconds": first,
        "secondStartSeconds": own,
        "secondStartPeerSeconds": other,
        "secondStartRatio": own / other,
    }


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


def compare(model: str, file: str, work: Workload, runs: int) -> Figures:
    """Memory is the peak of a new process after one run, which is also the warm-up."""
    options, peer_memory = tune(file, work)
    with closing(Server(model)) as server, closing(Peer().load(file, options)) as peer:
        server.run(work)
        peer.run(work)
        memory = server.peak_megabytes()
        times = [(server.run(work), peer.run(work)) for _ in range(runs)]
    own, other = (median(side) for side in zip(*times, strict=True))
    return {
        "TokensPerSecond": work.counted_tokens() / own,
        "PeerTokensPerSecond": work.counted_tokens() / other,
        "SpeedRatio": other / own,
        "Megabytes": memory,
        "PeerMegabytes": peer_memory,
        "MemoryRatio": memory / peer_memory,
        "PeerOptions": json.dumps(options),
    }


def main(model: str, scratch: str, runs: str = "3") -> None:
    os.environ["XDG_CACHE_HOME"] = scratch
    for name in ("AUTONET_API_KEY", "AUTONET_MODEL_CACHE_GIB", "OMP_NUM_THREADS"):
        os.environ.pop(name, None)
    file = str(Path(scratch, "Q8_0.gguf"))
    with closing(Peer()) as peer:
        peer.call("convert", model, file, "Q8_0")
    figures: Figures = {"peer": f"llama-cpp-python {peer.version}", "threads": THREADS}
    figures |= starts(model, file, int(runs))
    for name, work in WORKLOADS.items():
        print(f"measuring {name}", file=sys.stderr)
        results = compare(model, file, work, int(runs))
        figures |= {name + key: value for key, value in results.items()}
    print(json.dumps(figures))


if __name__ == "__main__":
    main(*sys.argv[1:])
