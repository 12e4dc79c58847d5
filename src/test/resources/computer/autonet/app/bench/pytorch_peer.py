"""The PyTorch side of `autonet bench train`: one thread, no determinism settings.

Reads one workload name per line, runs it, and prints its processor time in seconds.
The shapes are those of TrainingWorkloads.java.
"""

import sys
import time
from collections.abc import Callable

import torch
from peft import LoraConfig, get_peft_model
from transformers import BertConfig, BertModel


def matmul() -> Callable[[], None]:
    """Ten products of 256 x 576 inputs with a 1536 x 576 weight."""
    inputs, weight = torch.rand(256, 576), torch.rand(1536, 576)

    def run() -> None:
        for _ in range(10):
            torch.nn.functional.linear(inputs, weight)

    return run


def encoder_step() -> Callable[[], None]:
    """One LoRA step on MiniLM's architecture: 16 texts of 16 tokens, no dropout."""
    config = BertConfig(
        hidden_size=384,
        num_hidden_layers=6,
        num_attention_heads=12,
        intermediate_size=1536,
    )
    lora = LoraConfig(r=8, lora_alpha=16, target_modules=["query", "value"])
    encoder = get_peft_model(BertModel(config, add_pooling_layer=False), lora).eval()
    head = torch.nn.Linear(384, 77)
    trained = [p for p in encoder.parameters() if p.requires_grad]
    optimizer = torch.optim.Adam([*trained, *head.parameters()], 1e-4)
    ids, labels = torch.randint(1, config.vocab_size, (16, 16)), torch.arange(16)

    def run() -> None:
        pooled = encoder(input_ids=ids).last_hidden_state.mean(1)
        torch.nn.functional.cross_entropy(head(pooled), labels).backward()
        optimizer.step()
        optimizer.zero_grad()

    return run


def main() -> None:
    torch.set_num_threads(1)
    torch.manual_seed(1)
    workloads = {"matmul": matmul(), "encoderStep": encoder_step()}
    print(torch.__version__, flush=True)
    for line in sys.stdin:
        start = time.process_time()
        workloads[line.strip()]()
        print(time.process_time() - start, flush=True)


if __name__ == "__main__":
    main()
