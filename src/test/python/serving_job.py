"""Measures a whole serving job with `autonet serve` and with Ollama, and prints JSON figures. Linux only.

The job starts a server and sends it chats, one at a time. Both servers get the same requests on OpenAI's route,
and must report the same numbers of tokens. Importing the model into Ollama is not timed.
"""

import argparse
import itertools
import json
import os
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from http.client import HTTPConnection
from pathlib import Path
from typing import Any, NamedTuple

LAUNCHER = Path(__file__).resolve().parents[3] / "autonet"
OLLAMA = Path.home() / ".cache/autonet/llm-servers/ollama/bin/ollama"
# As in `serve`.
THREADS = min(8, len(os.sched_getaffinity(0)))
TIMEOUT_SECONDS = 120
REPLY_TOKENS = 64
# Without punctuation, which Ollama tokenizes differently.
PROMPTS = [
    f"Write a long story about a {person} who travels to the {place}"
    for person, place in itertools.product(["sailor", "doctor", "child", "king"], ["moon", "desert", "city", "sea"])
]
CHAT_TEMPLATE = "{{ range .Messages }}<|im_start|>{{ .Role }}\n{{ .Content }}<|im_end|>\n{{ end }}<|im_start|>assistant\n"
OLLAMA_SETTINGS = [
    {"OLLAMA_FLASH_ATTENTION": flash, "OLLAMA_NEW_ENGINE": engine} for flash, engine in itertools.product("01", "01")
]


class Server(NamedTuple):
    command: list[str | Path]
    environment: dict[str, str]
    port: int


class Run(NamedTuple):
    figures: dict[str, float]
    tokens: list[tuple[int, int]]
    replies: list[str]


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def autonet(model: Path | str, *flags: str) -> Server:
    port = free_port()
    environment = {name: value for name, value in os.environ.items() if name != "AUTONET_API_KEY"}
    return Server([LAUNCHER, "serve", model, f"--port={port}", *flags], environment, port)


def ollama(home: Path, settings: dict[str, str]) -> Server:
    port = free_port()
    environment = {"HOME": str(home), "OLLAMA_HOST": f"127.0.0.1:{port}", "OLLAMA_NO_CLOUD": "1"}
    return Server([OLLAMA, "serve"], environment | settings, port)


def request(server: Server, path: str, body: dict[str, Any] | None = None) -> Any:
    with closing(HTTPConnection("127.0.0.1", server.port, timeout=TIMEOUT_SECONDS)) as connection:
        connection.request("POST" if body else "GET", path, body and json.dumps(body), {"Content-Type": "application/json"})
        response = connection.getresponse()
        if response.status != 200:
            sys.exit(f"{server.command[0]} refused {path}: {response.read()!r}")
        return json.load(response)


def process_tree(pid: int) -> list[int]:
    parents = {}
    for file in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):
            parents[int(file.parent.name)] = int(file.read_text().rpartition(")")[2].split()[1])
    tree = [pid]
    for member in tree:
        tree.extend(child for child, parent in parents.items() if parent == member)
    return tree


def peak_megabytes(pid: int) -> float:
    return int(Path(f"/proc/{pid}/status").read_text().partition("VmHWM:")[2].split()[0]) * 1024 / 1e6


@contextmanager
def running(server: Server) -> Iterator[int]:
    """Starts a server, and yields its process id once it answers."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    with (
        tempfile.TemporaryFile("w+") as log,
        subprocess.Popen(server.command, env=server.environment, stdout=log, stderr=log) as process,
    ):
        try:
            while True:
                with suppress(ConnectionError):
                    request(server, "/v1/models")
                    break
                if process.poll() is not None or time.monotonic() > deadline:
                    log.seek(0)
                    sys.exit(f"{server.command[0]} did not start: {log.read()}")
                time.sleep(0.004)
            yield process.pid
        finally:
            if process.poll() is None:
                for pid in process_tree(process.pid):
                    with suppress(ProcessLookupError):
                        os.kill(pid, signal.SIGKILL)


def import_model(model: Path, home: Path) -> None:
    modelfile = home / "Modelfile"
    modelfile.write_text(
        f'FROM "{model}"\nTEMPLATE """{CHAT_TEMPLATE}"""\n'
        f"PARAMETER num_thread {THREADS}\nPARAMETER num_ctx 2048\nPARAMETER repeat_penalty 1\n"
    )
    server = ollama(home, {})
    with running(server):
        subprocess.run([OLLAMA, "create", "model", "-f", modelfile], env=server.environment, stdout=sys.stderr, check=True)


def run_job(server: Server) -> Run:
    start = time.perf_counter()
    answers = []
    with running(server) as pid:
        name = request(server, "/v1/models")["data"][0]["id"]
        for prompt in PROMPTS:
            messages = [{"role": "system", "content": "You are a writer"}, {"role": "user", "content": prompt}]
            body = {"model": name, "messages": messages, "temperature": 0, "max_tokens": REPLY_TOKENS}
            answers.append(request(server, "/v1/chat/completions", body))
        seconds = time.perf_counter() - start
        memory = sum(map(peak_megabytes, process_tree(pid)))
    return Run(
        {"seconds": seconds, "peakMegabytes": memory},
        [(answer["usage"]["prompt_tokens"], answer["usage"]["completion_tokens"]) for answer in answers],
        [answer["choices"][0]["message"]["content"] for answer in answers],
    )


def medians(runs: list[Run]) -> dict[str, float]:
    return {name: statistics.median(run.figures[name] for run in runs) for name in runs[0].figures}


def measure(model: Path, home: Path, repeats: int) -> dict[str, Any]:
    # Builds the program and its class archive, if they are still missing.
    subprocess.run([LAUNCHER, "--version"], stdout=sys.stderr, check=True)
    import_model(model, home)
    settings = min(OLLAMA_SETTINGS, key=lambda each: run_job(ollama(home, each)).figures["seconds"])
    ours, theirs = [], []
    for _ in range(repeats):
        ours.append(run_job(autonet(model)))
        theirs.append(run_job(ollama(home, settings)))
        if ours[-1].tokens != theirs[-1].tokens:
            sys.exit(f"the servers did unequal work: {ours[-1].tokens} and {theirs[-1].tokens} prompt and reply tokens")
    return {
        "autonet": medians(ours),
        "ollama": medians(theirs),
        "ollamaSettings": settings,
        "chats": len(PROMPTS),
        "replyTokens": sum(reply for _, reply in ours[0].tokens),
        "equalReplies": sum(own == other for own, other in zip(ours[0].replies, theirs[0].replies, strict=True)),
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("model", type=Path, help="a folder with the files of HuggingFaceTB/SmolLM2-135M-Instruct")
    model = parser.parse_args().model.resolve()
    if not OLLAMA.exists():
        sys.exit("no Ollama: run src/test/llm-servers")
    if not (model / "model.safetensors").is_file():
        sys.exit(f"{model} has no model.safetensors")
    with tempfile.TemporaryDirectory() as home:
        print(json.dumps(measure(model, Path(home), repeats=3), indent=2))


if __name__ == "__main__":
    main()
