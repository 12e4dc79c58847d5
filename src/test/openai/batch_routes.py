"""Times the routes for files and batches with a small and a large input. Arguments: base URL of a server with one encoder, requests in the large batch."""

import json
import statistics
import sys
import time
from collections.abc import Callable
from functools import partial
from typing import Any

import openai

client = openai.OpenAI(base_url=sys.argv[1], api_key="unused", max_retries=0)


def timed(name: str, call: Callable[[], Any], runs: int) -> Any:
    times = []
    for _ in range(runs):
        start = time.perf_counter()
        result = call()
        times.append(time.perf_counter() - start)
    print(f"{name:36} {1000 * statistics.median(times):9.1f} ms", flush=True)
    return result


def upload(content: bytes) -> str:
    return client.files.create(file=("in.jsonl", content), purpose="batch").id


def create(file: str) -> openai.types.Batch:
    return client.batches.create(input_file_id=file, endpoint="/v1/embeddings", completion_window="24h")


def whole(file: str) -> openai.types.Batch:
    batch = create(file)
    start = time.perf_counter()
    reached = {batch.status: 0.0}
    while batch.status in ("validating", "in_progress", "finalizing"):
        time.sleep(0.02 + (time.perf_counter() - start) / 50)
        batch = client.batches.retrieve(batch.id)
        reached.setdefault(batch.status, round(time.perf_counter() - start, 2))
    assert batch.status == "completed", batch
    print(reached)
    return batch


for size, runs in (1_000, 21), (200 << 20, 3):
    stored = timed(f"upload {size} bytes", partial(upload, b"x" * size), runs)
    timed(f"download {size} bytes", partial(client.files.content, stored), runs)
    timed(f"delete {size} bytes", partial(client.files.delete, stored), 1)
timed("list files", client.files.list, 21)
for count, runs in (1, 5), (int(sys.argv[2]), 1):
    requests = ({"custom_id": str(i), "url": "/v1/embeddings", "body": {"input": f"text {i}"}} for i in range(count))
    stored = upload("\n".join(map(json.dumps, requests)).encode())
    done = timed(f"batch of {count}", partial(whole, stored), runs)
    timed(f"retrieve a batch of {count}", partial(client.batches.retrieve, done.id), 21)
    timed(f"create a batch of {count}, and cancel it", partial(lambda file: client.batches.cancel(create(file).id), stored), 1)
timed("list batches", client.batches.list, 21)
