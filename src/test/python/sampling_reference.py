"""Prints random sampling settings, each with the next token's distribution under the logits processors of transformers."""

import json
import random

import torch
from transformers.generation import logits_process as steps

draw = random.Random(1)
cases = []
for _ in range(100):
    case = {
        "logits": [draw.uniform(-2, 2) for _ in range(12)],
        "prompt": draw.choices(range(12), k=6),
        "penalty": draw.choice([0.7, 1.0, 1.3, 2.0]),
        "temperature": draw.choice([0.6, 1.0, 1.8]),
        "topK": draw.choice([1, 3, 7, 50]),
        "topP": draw.choice([0.5, 0.9, 1.0]),
        "minP": draw.choice([0.0, 0.1, 0.5]),
    }
    if case["topP"] == 1:
        # Top-k keeps ties. Top-p breaks them in an order that PyTorch does not define.
        case["logits"] = [float(round(logit)) for logit in case["logits"]]
    # This is the order in which generate applies them.
    processors = steps.LogitsProcessorList(
        [
            steps.RepetitionPenaltyLogitsProcessor(case["penalty"]),
            steps.TemperatureLogitsWarper(case["temperature"]),
            steps.TopKLogitsWarper(case["topK"]),
            steps.TopPLogitsWarper(case["topP"]),
            steps.MinPLogitsWarper(case["minP"]),
        ]
    )
    scores = processors(torch.tensor([case["prompt"]]), torch.tensor([case["logits"]]))
    cases.append({**case, "probabilities": scores.softmax(-1)[0].tolist()})
print(json.dumps(cases))
