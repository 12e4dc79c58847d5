"""The TRL side of `autonet bench train --part grpo`: one thread, float32.

Runs one step of GRPOTrainer for each line of input, and prints its processor time in seconds.
The shapes are those of GrpoBenchmark.java.
"""

import sys
import tempfile
import time

import huggingface_hub
import torch
import trl
from datasets import Dataset
from peft import LoraConfig
from tokenizers import Tokenizer, models, pre_tokenizers
from transformers import (
    LlamaConfig,
    LlamaForCausalLM,
    PreTrainedTokenizerFast,
    TrainerCallback,
)

VOCABULARY, TASKS, GROUP, PROMPT_TOKENS, ANSWER_TOKENS = 49152, 2, 16, 16, 8
RESULTS = sys.stdout


class StepOnRequest(TrainerCallback):
    """A step includes sampling, scoring, the backward pass and the optimiser."""

    start = 0.0

    def on_step_begin(self, *_: object, **__: object) -> None:
        if not sys.stdin.readline():
            sys.exit()
        self.start = time.process_time()

    def on_step_end(self, *_: object, **__: object) -> None:
        print(time.process_time() - self.start, file=RESULTS, flush=True)


def reward(completions: list[str], **_: object) -> list[float]:
    return [float(len(answer) % 2) for answer in completions]


def main(scratch: str) -> None:
    sys.stdout = sys.stderr
    huggingface_hub.constants.HF_HUB_DISABLE_TELEMETRY = True
    torch.set_num_threads(1)
    torch.manual_seed(1)
    words = Tokenizer(models.WordLevel({f"t{i}": i for i in range(VOCABULARY)}, "t0"))
    words.pre_tokenizer = pre_tokenizers.WhitespaceSplit()
    tokenizer = PreTrainedTokenizerFast(
        tokenizer_object=words,
        eos_token="t0",
        pad_token="t0",
        model_input_names=["input_ids", "attention_mask"],
    )
    prompts = torch.randint(1, VOCABULARY, (64, PROMPT_TOKENS)).tolist()
    config = LlamaConfig(
        vocab_size=VOCABULARY,
        hidden_size=576,
        intermediate_size=1536,
        num_hidden_layers=30,
        num_attention_heads=9,
        num_key_value_heads=3,
        tie_word_embeddings=True,
    )
    settings = trl.GRPOConfig(
        output_dir=scratch,
        per_device_train_batch_size=TASKS * GROUP,
        num_generations=GROUP,
        max_completion_length=ANSWER_TOKENS,
        max_steps=100_000,
        learning_rate=1e-4,
        beta=0.0,
        # The default would compute each layer twice, and generate without a cache.
        gradient_checkpointing=False,
        bf16=False,
        use_cpu=True,
        report_to="none",
        logging_strategy="no",
        save_strategy="no",
        disable_tqdm=True,
    )
    trainer = trl.GRPOTrainer(
        model=LlamaForCausalLM(config),
        reward_funcs=reward,
        args=settings,
        train_dataset=Dataset.from_dict(
            {"prompt": [" ".join(f"t{i}" for i in ids) for ids in prompts]}
        ),
        processing_class=tokenizer,
        callbacks=[StepOnRequest()],
        peft_config=LoraConfig(
            r=8,
            lora_alpha=16,
            target_modules=["q_proj", "v_proj"],
            task_type="CAUSAL_LM",
        ),
    )
    print(trl.__version__, file=RESULTS, flush=True)
    trainer.train()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(dir=sys.path[0]) as folder:
        main(folder)
