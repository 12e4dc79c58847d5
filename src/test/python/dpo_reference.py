"""Prints TRL's DPO loss, accuracy and gradients for FOLDER/policy, against the base model and against FOLDER/reference."""

import contextlib
import json
import sys
from pathlib import Path

from datasets import Dataset
from peft import PeftModel
from transformers import AutoModelForCausalLM, AutoTokenizer
from trl import DPOConfig, DPOTrainer

FOLDER = Path(sys.argv[1])


def adapted(name):
    base = AutoModelForCausalLM.from_pretrained(FOLDER / "base")
    return PeftModel.from_pretrained(base, str(FOLDER / name), is_trainable=True)


def step(reference, beta):
    tokenizer = AutoTokenizer.from_pretrained(FOLDER / "base")
    tokenizer.pad_token = tokenizer.eos_token
    rows = [json.loads(line) for line in (FOLDER / "pairs.jsonl").read_text().splitlines()]
    config = DPOConfig(
        output_dir=str(FOLDER / "trl"), beta=beta, use_cpu=True, bf16=False, gradient_checkpointing=False, report_to=[]
    )
    policy = adapted("policy")
    trainer = DPOTrainer(policy, reference, config, train_dataset=Dataset.from_list(rows), processing_class=tokenizer)
    loss, metrics = trainer.get_batch_loss_metrics(policy, trainer.data_collator(list(trainer.train_dataset)))
    loss.backward()
    gradients = {
        name.replace(".default", ""): value.grad.flatten().tolist()
        for name, value in policy.named_parameters()
        if value.requires_grad
    }
    return {"loss": loss.item(), "accuracy": metrics["rewards/accuracies"], "gradients": gradients}


with contextlib.redirect_stdout(sys.stderr):
    RESULTS = [step(None, 0.1), step(adapted("reference"), 0.5)]
print(json.dumps(RESULTS))
