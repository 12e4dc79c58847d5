"""Runs whole batches with the unmodified openai package. Arguments: base URL, key, chat model, encoder."""

import json
import sys
import time
from typing import Any
from unittest import TestCase

import openai

url, key, model, encoder = sys.argv[1:]
client = openai.OpenAI(base_url=url, api_key=key, _strict_response_validation=True)
lenient = openai.OpenAI(base_url=url, api_key=key)
check = TestCase()


def run(endpoint: Any, bodies: list[dict[str, Any]]) -> tuple[openai.types.Batch, list[Any]]:
    lines = [{"custom_id": str(i), "method": "POST", "url": endpoint, "body": body} for i, body in enumerate(bodies)]
    file = client.files.create(file=("in.jsonl", "\n".join(map(json.dumps, lines)).encode()), purpose="batch")
    batch = client.batches.create(input_file_id=file.id, endpoint=endpoint, completion_window="24h", metadata={"a": "b"})
    while batch.status in ("validating", "in_progress", "finalizing"):
        time.sleep(0.2)
        batch = client.batches.retrieve(batch.id)
    assert batch.status == "completed" and batch.output_file_id and batch.metadata == {"a": "b"}, batch
    return batch, [json.loads(line) for line in client.files.content(batch.output_file_id).text.splitlines()]


question = [{"role": "user", "content": "What is the capital of France?"}]
chat: dict[str, Any] = {"model": model, "messages": question, "max_tokens": 12, "temperature": 0}
batch, answers = run("/v1/chat/completions", [chat, {**chat, "presence_penalty": 3}])
reply = openai.types.chat.ChatCompletion.model_validate(answers[0]["response"]["body"])
assert reply.choices[0].message.content == client.chat.completions.create(**chat).choices[0].message.content
assert batch.error_file_id and client.files.content(batch.error_file_id).json()["custom_id"] == "1"
receipt = lenient.get("/receipts/" + reply.id, cast_to=object)

texts = ["good", "bad good"]
vectors = [item.embedding for item in lenient.embeddings.create(model=encoder, input=texts, encoding_format="float").data]
second, answers = run("/v1/embeddings", [{"model": encoder, "input": text} for text in texts])
assert [line["response"]["body"]["data"][0]["embedding"] for line in answers] == vectors
assert [each.id for each in client.batches.list(limit=1)] == [second.id, batch.id]
check.assertRaises(openai.ConflictError, client.batches.cancel, batch.id)
for stored in client.files.list(limit=2):
    assert client.files.retrieve(stored.id) == stored and client.files.delete(stored.id).deleted
assert not client.files.list().data

print(json.dumps({"text": reply.choices[0].message.content, "receipt": receipt}))
