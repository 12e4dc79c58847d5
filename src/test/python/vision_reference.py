"""Runs a pretrained image model in its own library, and Autonet's export of it.

Arguments: the model's folder, a folder with images/*/* and model.onnx, and the image side.
Writes reference.safetensors there. At a side other than the model's own, DINOv2's
processor is scaled accordingly.
"""

import sys
from pathlib import Path

import onnxruntime
import torch
from PIL import Image, ImageOps
from safetensors.torch import save_file
from torch import Tensor


def with_timm(source: Path, images: list[Image.Image]) -> tuple[Tensor, Tensor]:
    import timm

    model = timm.create_model(f"local-dir:{source}", pretrained=True).eval()
    config = timm.data.resolve_model_data_config(model)

    def prepare(**options: bool) -> Tensor:
        transform = timm.data.create_transform(**config, **options)
        return torch.stack([transform(image) for image in images])

    features = model.forward_head(model.forward_features(prepare()), pre_logits=True)
    return prepare(normalize=False), features


def with_transformers(source: Path, images: list[Image.Image], side: int) -> tuple[Tensor, Tensor]:
    from transformers import AutoImageProcessor, AutoModel

    model = AutoModel.from_pretrained(source).eval()
    processor = AutoImageProcessor.from_pretrained(source, use_fast=False)
    if side != 224:
        processor.size = {"shortest_edge": 256 * side // 224}
        processor.crop_size = {"height": side, "width": side}

    def prepare(**options: bool) -> Tensor:
        return processor(images, return_tensors="pt", **options).pixel_values

    result = model(prepare())
    pixels = prepare(do_rescale=False, do_normalize=False)
    if model.config.model_type == "resnet":
        return pixels, result.pooler_output
    return pixels, result.last_hidden_state[:, 0]


def main(source: Path, folder: Path, side: int) -> None:
    torch.set_num_threads(1)
    torch.set_grad_enabled(False)
    paths = sorted(folder.glob("images/*/*"))
    images = [ImageOps.exif_transpose(Image.open(path)).convert("RGB") for path in paths]
    if (source / "preprocessor_config.json").exists():
        levels, features = with_transformers(source, images, side)
    else:
        levels, features = with_timm(source, images)
    pixels = (levels.float() / 255).contiguous()
    session = onnxruntime.InferenceSession(folder / "model.onnx")
    logits, exported = session.run(["output", "features"], {"input": pixels.numpy()})
    tensors = {
        "pixels": pixels,
        "features": features.contiguous(),
        "onnx.features": torch.tensor(exported),
        "onnx.probabilities": torch.tensor(logits).softmax(1),
    }
    save_file(tensors, folder / "reference.safetensors")


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]), int(sys.argv[3]))
