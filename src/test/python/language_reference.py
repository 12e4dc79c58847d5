"""Checkpoints and logits from transformers and peft, for LanguageReference.java."""

import sys
from pathlib import Path

import torch
from peft import PeftModel
from safetensors.torch import save_file
from transformers import AutoConfig, AutoModelForCausalLM, AutoTokenizer

LLAMA3 = {
    "rope_type": "llama3",
    "factor": 8.0,
    "low_freq_factor": 1.0,
    "high_freq_factor": 4.0,
    "original_max_position_embeddings": 64,
}
LINEAR = {"rope_type": "linear", "factor": 2.0}
GEMMA3 = {
    "head_dim": 16,
    "query_pre_attn_scalar": 16,
    "rope_scaling": LINEAR,
    "sliding_window": 4,
    "sliding_window_pattern": 2,
}
VARIANTS = {
    "llama": (torch.bfloat16, {"rope_scaling": LLAMA3, "head_dim": 16}),
    "mistral": (torch.float16, {"sliding_window": 128}),
    "qwen2": (torch.float32, {"rope_scaling": LINEAR, "tie_word_embeddings": True}),
    "qwen3": (torch.bfloat16, {"head_dim": 16, "rope_theta": 1e6}),
    "smollm3": (torch.float16, {"no_rope_layers": [0, 1], "pad_token_id": None}),
    "gemma3_text": (torch.bfloat16, GEMMA3),
}
GPT2 = {"n_embd": 32, "n_layer": 2, "n_head": 4, "n_positions": 256}


def save(config, dtype, folder):
    model = AutoModelForCausalLM.from_config(config)
    for parameter in model.parameters():
        parameter.add_(0.2 * torch.randn_like(parameter))
    model.to(dtype).save_pretrained(folder, max_shard_size="20KB")


def variants(folder):
    """Writes a tiny sharded model of each architecture into its subfolder."""
    for name, (dtype, options) in VARIANTS.items():
        config = AutoConfig.for_model(
            name,
            vocab_size=300,
            hidden_size=32,
            intermediate_size=50,
            num_hidden_layers=2,
            num_attention_heads=4,
            num_key_value_heads=2,
            **options,
        )
        save(config, dtype, Path(folder, name))
    config = AutoConfig.for_model("gpt2", vocab_size=300, **GPT2)
    save(config, torch.float32, Path(folder, "gpt2"))


def logits(out, question, *folders):
    """Saves each model's logits for a chat or a text, with its token ids as metadata."""
    tensors, tokens, model = {}, {}, None
    for folder in folders:
        if Path(folder, "adapter_config.json").exists():
            model = PeftModel.from_pretrained(model, folder)
        else:
            model = AutoModelForCausalLM.from_pretrained(folder, dtype=torch.float32)
        tokenizer = AutoTokenizer.from_pretrained(folder)
        if tokenizer.chat_template:
            ids = tokenizer.apply_chat_template(
                [{"role": "user", "content": question}], add_generation_prompt=True
            )
        else:
            ids = tokenizer.encode(question)
        tensors[folder] = model(input_ids=torch.tensor([ids])).logits
        tokens[folder] = str(ids)
    save_file(tensors, out, tokens)


torch.set_num_threads(1)
torch.manual_seed(1)
torch.set_grad_enabled(False)
{"variants": variants, "logits": logits}[sys.argv[1]](*sys.argv[2:])
