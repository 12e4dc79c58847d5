"""The peers of `autonet bench gpu`: gpu_peers.py embed|generate|lora MODEL ARGUMENT... prints its figures as JSON."""

import json
import os
import sys
import time
from pathlib import Path

# The launcher's settings for class cpu-1 would leave PyTorch one thread.
for variable in ("OMP_NUM_THREADS", "MKL_NUM_THREADS", "ATEN_CPU_CAPABILITY", "MKL_CBWR", "ONEDNN_MAX_CPU_ISA"):
    os.environ.pop(variable, None)
os.environ["HF_HUB_OFFLINE"] = "1"

import torch

DEVICE = "cuda" if torch.cuda.is_available() else "cpu"
BATCH = 512


def seconds(work):
    start = time.perf_counter()
    work()
    if DEVICE == "cuda":
        torch.cuda.synchronize()
    return time.perf_counter() - start


def embed(folder, texts, dtype, out):
    """The job from file to file, and the forward pass alone on its first batch."""
    import numpy
    from sentence_transformers import SentenceTransformer

    model = SentenceTransformer(folder, device=DEVICE).to(getattr(torch, dtype))
    lines = Path(texts).read_text().splitlines()
    job = seconds(lambda: numpy.save(out, model.encode(lines, batch_size=BATCH, normalize_embeddings=True)))
    batch = model.tokenizer(lines[:BATCH], padding=True, return_tensors="pt").to(DEVICE)
    with torch.no_grad():
        forward = min(seconds(lambda: model[0].auto_model(**batch)) for _ in range(5))
    return {"JobSeconds": job, "ForwardRowsPerSecond": len(lines[:BATCH]) / forward}


def decoder(folder, dtype):
    """Random weights that are made on the card, which is sooner than reading them."""
    from transformers import AutoConfig, AutoModelForCausalLM

    with torch.device(DEVICE):
        return AutoModelForCausalLM.from_config(AutoConfig.from_pretrained(folder)).to(dtype)


def generate(folder, streams, reply, prompts, prompt):
    model = decoder(folder, torch.bfloat16).eval()

    def timed(count, read, written):
        ids = torch.randint(256, (count, read), device=DEVICE)
        limits = {"min_new_tokens": written, "max_new_tokens": written, "do_sample": False, "pad_token_id": 0}
        return seconds(lambda: model.generate(ids, attention_mask=torch.ones_like(ids), **limits))

    streams, reply, prompts, prompt = map(int, (streams, reply, prompts, prompt))
    timed(1, 16, 4)
    timed(streams, 16, 4)
    timed(prompts, prompt, 1)
    return {
        "OneStreamTokensPerSecond": reply / timed(1, 16, reply),
        "StreamsTokensPerSecond": streams * reply / timed(streams, 16, reply),
        "PromptTokensPerSecond": prompts * prompt / timed(prompts, prompt, 1),
    }


def lora(folder, batch, tokens, rank):
    from peft import LoraConfig, get_peft_model

    adapter = LoraConfig(r=int(rank), target_modules=["q_proj", "v_proj"])
    model = get_peft_model(decoder(folder, torch.float32), adapter)
    optimizer = torch.optim.Adam([each for each in model.parameters() if each.requires_grad], lr=1e-4)
    ids = torch.randint(256, (int(batch), int(tokens)), device=DEVICE)

    def step():
        optimizer.zero_grad()
        model(input_ids=ids, labels=ids).loss.backward()
        optimizer.step()

    return {"StepSeconds": min(seconds(step) for _ in range(4))}


if __name__ == "__main__":
    job = {"embed": embed, "generate": generate, "lora": lora}[sys.argv[1]]
    print(json.dumps({"Device": DEVICE, **job(*sys.argv[2:])}))
