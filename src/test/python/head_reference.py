"""Prints what transformers computes with a model's own head, as JSON.

Usage: head_reference.py JOBS.json, with a list of objects:
  folder  of the model
  inputs  texts, pairs of texts, or the paths of images
  tiny    optional: a model_type, a task and JSON for the config of a random model
          to save there first. It gets the vocab.txt that the folder has.
The result has a list for each job, and an object in it for each input.
"""

import json
import sys
from pathlib import Path
from typing import Any

import torch
import transformers
from PIL import Image

Json = dict[str, Any]

TAGS = ["O", "B-A", "I-A", "B-B", "I-B"]
TINY_TEXT: Json = {
    "hidden_size": 24,
    "num_hidden_layers": 2,
    "num_attention_heads": 3,
    "intermediate_size": 40,
    "hidden_dim": 40,
    "max_position_embeddings": 66,
    "pad_token_id": 1,
}
TINY_RESNET: Json = {"embedding_size": 8, "hidden_sizes": [8, 16], "depths": [1, 1]}


def save_tiny(folder: Path, model_type: str, task: str, changes: Json) -> None:
    if task == "Image":
        sizes = TINY_RESNET
        processor = transformers.ConvNextImageProcessor(size={"shortest_edge": 32})
        processor.save_pretrained(folder)
    else:
        words = (folder / "vocab.txt").read_text("utf-8").splitlines()
        sizes = TINY_TEXT | {"vocab_size": len(words)}
        tokenizer = {"tokenizer_class": "BertTokenizer", "model_max_length": 48}
        if model_type != "bert":
            tokenizer["model_input_names"] = ["input_ids", "attention_mask"]
        (folder / "tokenizer_config.json").write_text(json.dumps(tokenizer))
    config = transformers.AutoConfig.for_model(
        model_type, **sizes | {"id2label": dict(enumerate(TAGS))} | changes
    )
    if model_type.endswith("roberta"):
        config.type_vocab_size = 1
    model = getattr(transformers, f"AutoModelFor{task}Classification").from_config(
        config
    )
    for parameter in model.parameters():
        parameter.uniform_(-0.7, 0.7)
    model.save_pretrained(folder)


def describe(config: Any, logits: torch.Tensor) -> Json:
    if len(logits) == 1:
        return {"score": logits.item()}
    if config.problem_type == "multi_label_classification":
        return {"probabilities": logits.sigmoid().tolist()}
    return {
        "class": config.id2label[logits.argmax().item()],
        "probabilities": logits.softmax(0).tolist(),
    }


def entities(folder: str, texts: list[str]) -> list[Json]:
    tagger = transformers.pipeline("ner", folder, aggregation_strategy="first")
    return [
        {
            "entities": [
                {
                    "text": text[found["start"] : found["end"]],
                    "label": found["entity_group"],
                    "start": found["start"],
                    "end": found["end"],
                    "score": float(found["score"]),
                }
                for found in tagger(text)
            ]
        }
        for text in texts
    ]


def run(folder: str, inputs: list[Any]) -> list[Json]:
    config = transformers.AutoConfig.from_pretrained(folder)
    architecture = config.architectures[0]
    if architecture.endswith("TokenClassification"):
        return entities(folder, inputs)
    model = getattr(transformers, architecture).from_pretrained(folder).eval()
    if architecture.endswith("ImageClassification"):
        processor = transformers.AutoImageProcessor.from_pretrained(
            folder, use_fast=False
        )
        encoded = [
            processor(Image.open(path).convert("RGB"), return_tensors="pt")
            for path in inputs
        ]
    else:
        tokenizer = transformers.AutoTokenizer.from_pretrained(folder)
        encoded = [
            tokenizer(
                [tuple(each) if isinstance(each, list) else each],
                truncation=True,
                return_tensors="pt",
            )
            for each in inputs
        ]
    return [describe(config, model(**each).logits[0]) for each in encoded]


def main() -> None:
    torch.manual_seed(1)
    torch.set_grad_enabled(False)
    jobs = json.loads(Path(sys.argv[1]).read_text("utf-8"))
    for job in jobs:
        if job.get("tiny"):
            model_type, task, changes = job["tiny"]
            save_tiny(Path(job["folder"]), model_type, task, json.loads(changes))
    print(json.dumps([run(job["folder"], job["inputs"]) for job in jobs]))


if __name__ == "__main__":
    main()
