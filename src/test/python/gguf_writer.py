"""Converts a Llama or SmolLM3 checkpoint to GGUF, for the benchmarks' llama.cpp."""

import itertools
import json
from pathlib import Path

import gguf
import numpy as np


def read_bf16(file: Path) -> dict[str, np.ndarray]:
    """The bits of each tensor in a safetensors file of BF16 values."""
    data = np.memmap(file, np.uint8, "r")
    start = 8 + int.from_bytes(data[:8].tobytes(), "little")
    header = json.loads(data[8:start].tobytes())
    header.pop("__metadata__", None)
    return {
        name: data[start:][slice(*entry["data_offsets"])]
        .view(np.uint16)
        .reshape(entry["shape"])
        for name, entry in header.items()
    }


def add_tokenizer(model: gguf.GGUFWriter, folder: Path) -> None:
    """SmolLM2's vocabulary and chat template."""
    definition = json.loads((folder / "tokenizer.json").read_text())
    settings = json.loads((folder / "tokenizer_config.json").read_text())
    ids = definition["model"]["vocab"]
    tokens = sorted(ids, key=ids.get)
    special = {token["content"] for token in definition["added_tokens"]}
    kind = gguf.TokenType
    model.add_tokenizer_model("gpt2")
    model.add_tokenizer_pre("smollm")
    model.add_token_list(tokens)
    model.add_token_types([kind.CONTROL if t in special else kind.NORMAL for t in tokens])
    model.add_token_merges(definition["model"]["merges"])
    model.add_bos_token_id(ids[settings["bos_token"]])
    model.add_eos_token_id(ids[settings["eos_token"]])
    model.add_add_bos_token(False)
    model.add_chat_template(settings["chat_template"])


def write_gguf(folder: Path, target: Path, kind: str, *, tokenizer: bool) -> None:
    """Writes F16 or BF16."""
    config = json.loads((folder / "config.json").read_text())
    layers = config["num_hidden_layers"]
    heads = config["num_attention_heads"]
    head_size = config["hidden_size"] // heads
    model = gguf.GGUFWriter(target, config["model_type"])
    model.add_context_length(config["max_position_embeddings"])
    model.add_embedding_length(config["hidden_size"])
    model.add_feed_forward_length(config["intermediate_size"])
    model.add_block_count(layers)
    model.add_head_count(heads)
    model.add_head_count_kv(config["num_key_value_heads"])
    model.add_layer_norm_rms_eps(config["rms_norm_eps"])
    model.add_rope_freq_base(config["rope_theta"])
    model.add_vocab_size(config["vocab_size"])
    if tokenizer:
        add_tokenizer(model, folder)
    else:
        model.add_tokenizer_model("none")
    names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.LLAMA, layers)
    shards = (read_bf16(file).items() for file in sorted(folder.glob("*.safetensors")))
    for source, stored in itertools.chain.from_iterable(shards):
        name = names.get_name(source, try_suffixes=(".weight",))
        bits = np.asarray(stored)
        if "q_proj" in source or "k_proj" in source:
            # llama.cpp rotates adjacent values, and transformers the halves of a head.
            halves = bits.reshape(-1, 2, head_size // 2, bits.shape[1])
            bits = halves.swapaxes(1, 2).reshape(bits.shape)
        if bits.ndim == 2 and kind == "BF16":
            bf16 = gguf.GGMLQuantizationType.BF16
            model.add_tensor(name, bits.view(np.uint8), raw_dtype=bf16)
        else:
            values = (bits.astype(np.uint32) << 16).view(np.float32)
            encoding = gguf.GGMLQuantizationType[kind if bits.ndim == 2 else "F32"]
            model.add_tensor(name, gguf.quantize(values, encoding), raw_dtype=encoding)
    model.write_header_to_file()
    model.write_kv_data_to_file()
    model.write_tensors_to_file()
    model.close()
