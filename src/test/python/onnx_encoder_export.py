"""Exports a text encoder for onnx_encoder.py.

Usage: onnx_encoder_export.py MODEL_FOLDER TARGET_FOLDER
Writes tokenizer.json, and a graph for each precision, as exported (plain-*.onnx) and
after ONNX Runtime's optimizer for transformers (fused-*.onnx).
"""

import json
import sys
from pathlib import Path

import onnx
import torch
from onnxruntime.quantization import QuantType, quantize_dynamic
from onnxruntime.transformers.optimizer import optimize_model
from transformers import AutoModel, AutoModelForSequenceClassification, AutoTokenizer


def main(folder: Path, target: Path) -> None:
    sentences = folder / "sentence_bert_config.json"
    embeds = sentences.exists()
    tokenizer = AutoTokenizer.from_pretrained(folder)
    tokenizer.backend_tokenizer.no_padding()
    tokenizer.backend_tokenizer.enable_truncation(
        json.loads(sentences.read_text())["max_seq_length"] if embeds else 512
    )
    tokenizer.backend_tokenizer.save(str(target / "tokenizer.json"))
    kind = AutoModel if embeds else AutoModelForSequenceClassification
    # The optimizer does not recognize PyTorch's fused attention.
    model = kind.from_pretrained(folder, attn_implementation="eager").eval()
    if embeds:
        model.pooler = None
    sample = tokenizer(
        ["a", "b c"], ["d", "e f"], padding=True, return_tensors="pt"
    ).data
    names = [
        name
        for name in ("input_ids", "attention_mask", "token_type_ids")
        if name in sample
    ]
    plain = target / "plain-none.onnx"
    torch.onnx.export(
        model,
        tuple(sample[name] for name in names),
        plain,
        input_names=names,
        dynamic_axes={name: {0: "batch", 1: "tokens"} for name in names},
        opset_version=17,
    )
    optimize_model(str(plain), opt_level=0).save_model_to_file(
        str(target / "fused-none.onnx")
    )
    for graph in ("plain", "fused"):
        quantize_dynamic(
            target / f"{graph}-none.onnx",
            target / f"{graph}-int8.onnx",
            per_channel=True,
            weight_type=QuantType.QInt8,
            extra_options={"DefaultTensorType": onnx.TensorProto.FLOAT},
        )


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
