"""Outputs and LoRA gradients from transformers on a padded batch, for LoraReference.java.

The argument is a safetensors file with an adapter, which is replaced by the results.
Its metadata has the model's folder, the token ids, and the output: "logits" with the
next-token loss, or a pooling ("mean", "last") with the sum of the embeddings as loss.
"""

import json
import sys

import torch
from safetensors import safe_open
from safetensors.torch import load_file, save_file
from torch.nn import functional
from torch.nn.utils.rnn import pad_sequence
from transformers import AutoModel, AutoModelForCausalLM

LORA_SCALE = 2
EMBEDDING_LENGTH = 8


def adapt(model, name, reduction, expansion):
    padding = (0, 0)
    if model.config.model_type == "modernbert":
        rest = 2 * len(expansion)
        padding = (0, rest) if name.endswith("query") else (rest, 0)
        name = f"layers.{name.split('.')[2]}.attn.Wqkv"

    def hook(_module, inputs, output):
        update = inputs[0] @ reduction.T @ expansion.T
        return output + LORA_SCALE * functional.pad(update, padding)

    backbone = getattr(model, "model", model)
    module = backbone.get_submodule(name[name.index("layers.") :])
    module.register_forward_hook(hook)


def main(path):
    with safe_open(path, "pt") as file:
        task = file.metadata()
    adapter = {name: x.clone().requires_grad_() for name, x in load_file(path).items()}
    generates = task["output"] == "logits"
    model, loading = (AutoModelForCausalLM if generates else AutoModel).from_pretrained(
        task["folder"], dtype=torch.float32, output_loading_info=True
    )
    if loading["missing_keys"]:
        sys.exit(f"missing tensors: {loading['missing_keys']}")
    model.requires_grad_(False)
    for name in {key.split(".lora_")[0] for key in adapter}:
        adapt(model, name, *(adapter[f"{name}.lora_{x}.weight"] for x in "AB"))

    texts = [torch.tensor(ids) for ids in json.loads(task["ids"])]
    mask = pad_sequence([torch.ones_like(ids) for ids in texts], batch_first=True)
    padded = model(pad_sequence(texts, batch_first=True), attention_mask=mask)[0]
    states = [padded[i, : len(ids)] for i, ids in enumerate(texts)]
    if generates:
        output = torch.cat(states)
        loss = sum(
            functional.cross_entropy(states[i][:-1], ids[1:])
            for i, ids in enumerate(texts)
        ) / len(texts)
    else:
        pooled = [x[-1] if task["output"] == "last" else x.mean(0) for x in states]
        output = EMBEDDING_LENGTH * functional.normalize(torch.stack(pooled))
        loss = output.sum()
    loss.backward()
    gradients = {name: x.grad.contiguous() for name, x in adapter.items()}
    save_file({"output": output.detach(), **gradients}, path)


torch.set_num_threads(1)
main(sys.argv[1])
