"""Runs an exported sequence classifier over a CSV file with ONNX Runtime, in float32.

Usage: onnx_heads.py MODEL.onnx TOKENIZER.json INPUT.csv OUTPUT.csv THREADS
Rows are sorted by length, so that batches need almost no padding.
"""

import csv
import sys

import numpy as np
import onnxruntime
from tokenizers import Tokenizer

BATCH = 16


def main(graph: str, vocabulary: str, source: str, target: str, threads: str) -> None:
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = int(threads)
    session = onnxruntime.InferenceSession(graph, options)
    tokenizer = Tokenizer.from_file(vocabulary)
    tokenizer.no_padding()
    tokenizer.enable_truncation(512)
    with open(source, newline="", encoding="utf-8") as file:
        texts = [
            (row["query"], row["text"]) if "query" in row else row["text"]
            for row in csv.DictReader(file)
        ]
    encoded = tokenizer.encode_batch(texts)
    order = sorted(range(len(texts)), key=lambda row: len(encoded[row]))
    logits: dict[int, list[float]] = {}
    for start in range(0, len(order), BATCH):
        rows = order[start : start + BATCH]
        batch = [encoded[row] for row in rows]
        for encoding in batch:
            encoding.pad(len(batch[-1]))
        columns = {
            "input_ids": [each.ids for each in batch],
            "attention_mask": [each.attention_mask for each in batch],
            "token_type_ids": [each.type_ids for each in batch],
        }
        inputs = {
            each.name: np.array(columns[each.name], dtype=np.int64)
            for each in session.get_inputs()
        }
        logits.update(zip(rows, session.run(None, inputs)[0].tolist(), strict=True))
    with open(target, "w", newline="", encoding="utf-8") as file:
        csv.writer(file).writerows(logits[row] for row in range(len(texts)))


if __name__ == "__main__":
    main(*sys.argv[1:])
