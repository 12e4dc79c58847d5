"""Runs an exported text encoder over a CSV file with ONNX Runtime.

Usage: onnx_encoder.py MODEL.onnx TOKENIZER.json INPUT.csv OUTPUT.npy THREADS TOKENS
Rows are sorted by length, so that batches of about TOKENS tokens need almost no
padding. It writes logits, or the mean of the tokens' states at unit length.
"""

import csv
import sys
from collections.abc import Sequence

import numpy as np
import onnxruntime
from tokenizers import Tokenizer


class Encoder:
    def __init__(self, graph: str, vocabulary: str, threads: int) -> None:
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = threads
        self.session = onnxruntime.InferenceSession(graph, options)
        self.tokenizer = Tokenizer.from_file(vocabulary)

    def run(self, texts: Sequence[str | tuple[str, str]], tokens: int) -> np.ndarray:
        encoded = self.tokenizer.encode_batch(texts)
        order = sorted(range(len(texts)), key=lambda row: -len(encoded[row]))
        results = {}
        while len(results) < len(order):
            length = len(encoded[order[len(results)]])
            rows = order[len(results) : len(results) + max(1, tokens // length)]
            batch = [encoded[row] for row in rows]
            for encoding in batch:
                encoding.pad(length)
            columns = {
                "input_ids": [each.ids for each in batch],
                "attention_mask": [each.attention_mask for each in batch],
                "token_type_ids": [each.type_ids for each in batch],
            }
            inputs = {
                each.name: np.array(columns[each.name], dtype=each.type[7:-1])
                for each in self.session.get_inputs()
            }
            outputs = self.session.run(None, inputs)[0]
            if outputs.ndim == 3:
                mask = inputs["attention_mask"].astype(np.float32)
                sums = np.einsum("bt,btf->bf", mask, outputs)
                outputs = sums / np.linalg.norm(sums, axis=1, keepdims=True)
            results.update(zip(rows, outputs, strict=True))
        return np.array([results[row] for row in range(len(texts))])


def main(
    graph: str, vocabulary: str, source: str, target: str, threads: str, tokens: str
) -> None:
    encoder = Encoder(graph, vocabulary, int(threads))
    with open(source, newline="", encoding="utf-8") as file:
        texts = [
            (row["query"], row["text"]) if "query" in row else row["text"]
            for row in csv.DictReader(file)
        ]
    np.save(target, encoder.run(texts, int(tokens)))


if __name__ == "__main__":
    main(*sys.argv[1:])
