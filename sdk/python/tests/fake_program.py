"""A stand-in for the program that speaks its messages (CLI-22)."""

import json
import sys


def serve(result):
    """Answers each command with result(message)."""
    print("a line of the JVM itself")
    while header := sys.stdin.buffer.read(4):
        message = json.loads(sys.stdin.buffer.read(int.from_bytes(header)))
        events = [("out", json.dumps(result(message))), ("end", "0")] if message["type"] == "run" else [("ok", "")]
        for kind, text in events:
            print(json.dumps({"id": message["id"], "type": kind, "text": text}), flush=True)
