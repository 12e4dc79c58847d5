"""Predicts with a model folder, without Autonet: model_folder.py MODEL INPUT [PRETRAINED].

Prints a JSON object with the predictions of each way to load the model. INPUT is a plain CSV file, or a folder of
images whose sides are a multiple of the model's.
"""

import csv
import json
import sys
from pathlib import Path

import numpy as np
import onnxruntime
from safetensors.numpy import load_file


def read_rows(path):
    with open(path, encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def encode_row(row, spec):
    inputs = []
    for column in spec["numeric"]:
        cell = row[column["column"]]
        missing = cell in ("", "NA")
        inputs.append(0 if missing else (float(cell) - column["mean"]) / column["scale"])
        if column["missingFlag"]:
            inputs.append(missing)
    for column in spec["categorical"]:
        one_hot = [row[column["column"]] == category for category in column["categories"]]
        inputs += [*one_hot, not any(one_hot)]
    return inputs


def encode_image(path, size):
    from PIL import Image

    pixels = np.asarray(Image.open(path).convert("RGB"))
    blocks = pixels.reshape(size["height"], len(pixels) // size["height"], size["width"], -1, 3)
    return np.floor(blocks.mean(axis=(1, 3)) + 0.5).transpose(2, 0, 1) / 255


def run_onnx(folder, inputs):
    session = onnxruntime.InferenceSession(folder / "model.onnx", providers=["CPUExecutionProvider"])
    return session.run(None, {"input": np.float32(inputs)})[0]


def linear(tensors, name, inputs):
    return inputs @ tensors[f"{name}.weight"].T + tensors.get(f"{name}.bias", 0)


def run_mlp(tensors, inputs):
    hidden, layer = inputs, 0
    while f"hidden.{layer}.weight" in tensors:
        hidden = np.maximum(linear(tensors, f"hidden.{layer}", hidden), 0)
        layer += 1
    return linear(tensors, "head", hidden) + linear(tensors, "skip", inputs)


def embed(folder, pretrained, texts, max_tokens):
    import torch
    from tokenizers import Tokenizer
    from transformers import AutoModel

    tokenizer = Tokenizer.from_file(str(folder / "tokenizer.json"))
    tokenizer.no_padding()
    tokenizer.enable_truncation(max_tokens)
    encoder = AutoModel.from_pretrained(pretrained, local_files_only=True)
    with torch.no_grad():
        states = [encoder(torch.tensor([tokenizer.encode(text).ids])).last_hidden_state for text in texts]
    return torch.cat([state.mean(dim=1) for state in states]).numpy()


def decode(outputs, target):
    if target["type"] == "regression":
        return outputs * target["scale"] + target["mean"]
    weights = np.exp(outputs - outputs.max(axis=1, keepdims=True))
    return weights / weights.sum(axis=1, keepdims=True)


def main(folder, data, pretrained=None):
    preprocessing = json.loads((folder / "config.json").read_bytes())["preprocessing"]
    spec = preprocessing["input"]
    tensors = load_file(folder / "model.safetensors")
    if spec["type"] == "table":
        inputs = np.float32([encode_row(row, spec) for row in read_rows(data)])
        outputs = {"onnx": run_onnx(folder, inputs), "safetensors": run_mlp(tensors, inputs)}
    elif spec["type"] == "image":
        outputs = {"onnx": run_onnx(folder, [encode_image(path, spec["size"]) for path in sorted(data.glob("*/*"))])}
    else:
        texts = [row[spec["column"]] for row in read_rows(data)]
        outputs = {"safetensors": linear(tensors, "head", embed(folder, pretrained, texts, spec["maxTokens"]))}
    print(json.dumps({name: decode(values, preprocessing["target"]).tolist() for name, values in outputs.items()}))


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
