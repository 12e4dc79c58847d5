"""Writes the same chats as JSON Lines, and in the forms that Arrow gives them, into the current folder. Needs pyarrow."""

import json
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq


def chat(name: str, arguments: dict, schema: dict, result: dict) -> dict:
    tool = {"name": name, "parameters": {"type": "object", **schema}}
    call = {"function": {"name": name, "arguments": arguments}}
    return {
        "tools": [{"type": "function", "function": tool}],
        "messages": [
            {"role": "user", "content": name},
            {"role": "assistant", "tool_calls": [call]},
            {"role": "tool", "content": json.dumps(result, separators=(",", ":"))},
            {"role": "assistant", "content": "ok"},
        ],
    }


def write_lines(name: str, records: list[dict]) -> None:
    Path(name).write_text("".join(json.dumps(record) + "\n" for record in records))


def json_list(key: str, kind: pa.DataType) -> pa.Array:
    lists = pa.array([[json.dumps(item) for item in each[key]] for each in CHATS])
    return pa.ListArray.from_arrays(lists.offsets, lists.values.cast(kind))


CHATS = [
    chat("f", {"n": 1, "at": {"x": 0.5}}, {"properties": {"n": {"minimum": 1}, "at": {"type": "object"}}}, {"a": 1}),
    chat("g", {"at": {"on": True}, "id": "07"}, {"properties": {"at": {"type": "object"}, "id": {"type": "string"}}}, {}),
    chat("h", {"id": None}, {"properties": {"id": {"description": "or null"}}, "required": ["id"]}, {"b": None}),
]

write_lines("chats.jsonl", CHATS)
structs = pa.Table.from_pylist(CHATS)
pq.write_table(structs, "chats-structs.parquet")
write_lines("chats-padded.jsonl", structs.to_pylist())
for form, kind in ("json", pa.json_()), ("strings", pa.string()):
    pq.write_table(pa.table({key: json_list(key, kind) for key in CHATS[0]}), f"chats-{form}.parquet")
