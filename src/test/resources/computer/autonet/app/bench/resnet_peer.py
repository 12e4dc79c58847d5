"""The PyTorch side of `autonet bench train --part onnx`, on one thread.

For each input line it takes one Adam step on all weights of a ResNet-18, with fixed
batch-norm statistics and gradient clipping, and prints the processor time in seconds.
"""

import sys
import time

import torch
from transformers import ResNetConfig, ResNetForImageClassification


def main() -> None:
    torch.set_num_threads(1)
    torch.manual_seed(1)
    config = ResNetConfig(
        layer_type="basic",
        depths=[2, 2, 2, 2],
        hidden_sizes=[64, 128, 256, 512],
        num_labels=10,
    )
    model = ResNetForImageClassification(config).eval()
    optimizer = torch.optim.Adam(model.parameters(), 1e-6)
    images, labels = torch.rand(32, 3, 64, 64), torch.randint(10, (32,))
    print(torch.__version__, flush=True)
    for _ in sys.stdin:
        start = time.process_time()
        model(images, labels=labels).loss.backward()
        torch.nn.utils.clip_grad_norm_(model.parameters(), 5)
        optimizer.step()
        optimizer.zero_grad()
        print(time.process_time() - start, flush=True)


if __name__ == "__main__":
    main()
