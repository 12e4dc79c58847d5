"""Compares a buying server with a local one of the same model.

Arguments: the local base URL, the buying base URL, a model's name, and embeddings, rerank or chat.
"""

import http.client
import itertools
import json
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

CLIENTS = 32
SECONDS = 4.0
local, buying, model, route = sys.argv[1:]
numbers = itertools.count()


def body(large: bool) -> dict[str, object]:
    """No two texts are equal, so no cache helps."""
    texts = [f"{next(numbers)}: My card was charged twice for one order last week." for _ in range(64 if large else 1)]
    if route == "chat":
        messages = [{"role": "user", "content": " ".join(texts[:8])}]
        return {"messages": messages, "max_tokens": 32 if large else 4, "temperature": 0}
    return {"input": texts} if route == "embeddings" else {"query": "Was I charged twice?", "documents": texts}


def ask(server: http.client.HTTPConnection, large: bool) -> float:
    """The milliseconds of one request."""
    path = "/v1/chat/completions" if route == "chat" else f"/v1/{route}"
    began = time.perf_counter()
    server.request("POST", path, json.dumps({"model": model, **body(large)}).encode())
    response = server.getresponse()
    text = response.read()
    assert response.status == 200, text
    return 1e3 * (time.perf_counter() - began)


def connect(url: str) -> http.client.HTTPConnection:
    return http.client.HTTPConnection(urlsplit(url).netloc, timeout=120)


def medians(large: bool) -> list[float]:
    """The two servers take turns."""
    servers = [connect(local), connect(buying)]
    end = time.perf_counter() + SECONDS
    pairs: list[list[float]] = []
    while len(pairs) < 5 or time.perf_counter() < end:
        pairs.append([ask(server, large) for server in servers])
    return [statistics.median(times) for times in zip(*pairs, strict=True)]


def throughput(url: str) -> float:
    """Small requests a second."""
    began = time.perf_counter()

    def client(_: int) -> int:
        server, count = connect(url), 0
        while time.perf_counter() < began + SECONDS:
            ask(server, large=False)
            count += 1
        return count

    with ThreadPoolExecutor(CLIENTS) as pool:
        return sum(pool.map(client, range(CLIENTS))) / (time.perf_counter() - began)


for address in (local, buying):
    ask(connect(address), large=False)
    throughput(address)
here, bought = throughput(local), throughput(buying)
print(f"{route}, {CLIENTS} clients: {here:.1f} a second local, {bought:.1f} bought, ratio {bought / here:.2f}")
for size in ("small", "large"):
    here, bought = medians(size == "large")
    print(f"{route}, {size}: {here:.0f} ms local, {bought:.0f} ms bought, {bought - here:+.0f} ms")
