"""The peft side of `autonet bench train --part language`: one thread, float32.

Reads one workload name per line, runs it, and prints its processor time in seconds.
The shapes are those of LanguageBenchmark.java.
"""

import sys
import time

import torch
from peft import LoraConfig, get_peft_model
from transformers import LlamaConfig, LlamaForCausalLM


def main() -> None:
    torch.set_num_threads(1)
    torch.manual_seed(1)
    config = LlamaConfig(
        vocab_size=49152,
        hidden_size=576,
        intermediate_size=1536,
        num_hidden_layers=30,
        num_attention_heads=9,
        num_key_value_heads=3,
        tie_word_embeddings=True,
    )
    lora = LoraConfig(r=8, lora_alpha=16, target_modules=["q_proj", "v_proj"])
    model = get_peft_model(LlamaForCausalLM(config), lora).eval()
    trained = [p for p in model.parameters() if p.requires_grad]
    optimizer = torch.optim.Adam(trained, 1e-4)
    ids = torch.randint(config.vocab_size, (4, 65))

    def step() -> None:
        logits = model(input_ids=ids[:, :-1], use_cache=False).logits.flatten(0, 1)
        torch.nn.functional.cross_entropy(logits, ids[:, 1:].flatten()).backward()
        optimizer.step()
        optimizer.zero_grad()

    def generate() -> None:
        # Users of transformers would merge the adapter, so its cost is left out.
        with model.disable_adapter():
            model.generate(ids[:1, :16], min_new_tokens=32, max_new_tokens=32)

    workloads = {"step": step, "generate": generate}
    print(torch.__version__, flush=True)
    for line in sys.stdin:
        start = time.process_time()
        workloads[line.strip()]()
        print(time.process_time() - start, flush=True)


if __name__ == "__main__":
    main()
