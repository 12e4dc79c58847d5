"""The PyTorch side of `autonet bench train --part vision`, on one thread.

Each input line names a backbone. The answer is the processor time in seconds
for the features of four images.
"""

import sys
import time

import torch
from transformers import Dinov2Config, Dinov2Model, ResNetConfig, ResNetModel


def dinov2() -> Dinov2Model:
    """Like Autonet, computes only the class token after the last attention."""
    config = Dinov2Config(hidden_size=384, num_attention_heads=6, patch_size=14)
    model = Dinov2Model(config)
    last = f"encoder.layer.{config.num_hidden_layers - 1}"
    for name in f"{last}.attention.output.dense", f"{last}.norm2", "layernorm":
        layer = model.get_submodule(name)
        layer.register_forward_pre_hook(lambda _, inputs: inputs[0][:, :1])
    return model


def main() -> None:
    torch.set_num_threads(1)
    resnet = ResNetConfig(
        layer_type="basic", depths=[2] * 4, hidden_sizes=[64, 128, 256, 512]
    )
    models = {
        "dinov2": dinov2().eval(),
        "resnet": ResNetModel(resnet).eval(),
    }
    images = torch.rand(4, 3, 224, 224)
    print(torch.__version__, flush=True)
    for line in sys.stdin:
        start = time.process_time()
        with torch.inference_mode():
            models[line.strip()](images)
        print(time.process_time() - start, flush=True)


if __name__ == "__main__":
    main()
