"""The llama.cpp side of Autonet's benchmarks, through llama-cpp-python.

Reads one JSON array per line, a method of Peer with its arguments, and prints the
number that it returns. Workloads return elapsed seconds.
"""

import ctypes
import json
import logging
import random
import sys
import time
from pathlib import Path

import llama_cpp as llama
import numpy as np

CONTEXT = 2048
MAX_STREAMS = 8
# Linux's name for an instruction set, and llama.cpp's.
INSTRUCTIONS = {"avx2": "AVX2", "avx512f": "AVX512", "asimddp": "DOTPROD"}


def require_native_build() -> None:
    """A portable build is several times slower, and would flatter the comparison."""
    cpu = Path("/proc/cpuinfo")
    flags = cpu.read_text().split() if cpu.exists() else []
    built = llama.llama_print_system_info().decode()
    for flag, name in INSTRUCTIONS.items():
        if flag in flags and f" {name} = 1" not in built:
            sys.exit(f"llama.cpp was built without {name}; compile it on this machine")


class Peer:
    def __init__(self) -> None:
        self.random = random.Random(1)
        self.batch = llama.llama_batch_init(CONTEXT, 0, 1)
        self.lengths = [0] * MAX_STREAMS

    def quantize(self, source: str, target: str, kind: str) -> float:
        """As llama-quantize does, which keeps some matrices in wider formats."""
        options = llama.llama_model_quantize_default_params()
        options.ftype = getattr(llama, f"LLAMA_FTYPE_MOSTLY_{kind}")
        files = bytes(Path(source)), bytes(Path(target))
        if llama.llama_model_quantize(*files, ctypes.byref(options)) != 0:
            raise RuntimeError("llama_model_quantize failed")
        return 0

    def load_file(self, file: str, threads: int, settings: dict[str, int]) -> float:
        loading = llama.llama_model_default_params()
        options = llama.llama_context_default_params()
        options.n_ctx = options.n_batch = CONTEXT
        options.n_seq_max = MAX_STREAMS
        options.kv_unified = True
        options.n_threads = options.n_threads_batch = threads
        for name, value in settings.items():
            owner = loading if hasattr(loading, name) else options
            if not hasattr(owner, name):
                sys.exit(f"llama-cpp-python has no option {name}; upgrade it")
            setattr(owner, name, value)
        self.model = llama.llama_model_load_from_file(bytes(Path(file)), loading)
        self.context = llama.llama_init_from_model(self.model, options)
        vocabulary = llama.llama_model_get_vocab(self.model)
        self.vocabulary = llama.llama_vocab_n_tokens(vocabulary)
        return 0

    def logits(self, inputs: list[list[int]], every: bool) -> list[np.ndarray]:
        """Appends tokens to the first sequences. Scores every token, or each last."""
        batch, row = self.batch, 0
        for sequence, tokens in enumerate(inputs):
            for token in tokens:
                batch.token[row] = token
                batch.pos[row] = self.lengths[sequence]
                batch.n_seq_id[row] = 1
                batch.seq_id[row][0] = sequence
                batch.logits[row] = every
                self.lengths[sequence] += 1
                row += 1
            batch.logits[row - 1] = True
        batch.n_tokens = row
        if llama.llama_decode(self.context, batch) != 0:
            raise RuntimeError("llama_decode failed")
        rows = (i for i in range(row) if batch.logits[i])
        logits = (llama.llama_get_logits_ith(self.context, i) for i in rows)
        return [np.ctypeslib.as_array(each, (self.vocabulary,)) for each in logits]

    def decode(self, inputs: list[list[int]]) -> list[list[int]]:
        """The best next token of each sequence."""
        return [[int(each.argmax())] for each in self.logits(inputs, every=False)]

    def chat(self, messages: list[dict[str, str]]) -> float:
        """Computes the first token of the reply. Returns the prompt's length."""
        turns = (llama.llama_chat_message * len(messages))(
            *((each["role"].encode(), each["content"].encode()) for each in messages)
        )
        template = llama.llama_model_chat_template(self.model, None)
        text = ctypes.create_string_buffer(16 * CONTEXT)
        size = llama.llama_chat_apply_template(
            template, turns, len(turns), True, text, len(text)
        )
        tokens = (llama.llama_token * CONTEXT)()
        vocabulary = llama.llama_model_get_vocab(self.model)
        count: int = llama.llama_tokenize(
            vocabulary, text, size, tokens, CONTEXT, False, True
        )
        self.decode([tokens[:count]])
        return count

    def clear(self) -> None:
        llama.llama_memory_clear(llama.llama_get_memory(self.context), False)
        self.lengths = [0] * MAX_STREAMS

    def loss(self, tokens: list[int]) -> float:
        """The mean cross entropy of all tokens but the first."""
        self.clear()
        total = 0.0
        rows = self.logits([tokens[:-1]], every=True)
        for logits, token in zip(rows, tokens[1:], strict=True):
            shifted = logits - logits.max()
            total += np.log(np.exp(shifted).sum(dtype=np.float64)) - shifted[token]
        return float(total / len(rows))

    def streams(self, count: int, prompt_tokens: int, new_tokens: int) -> float:
        self.clear()
        ids = range(self.vocabulary)
        inputs = [self.random.choices(ids, k=prompt_tokens) for _ in range(count)]
        start = time.perf_counter()
        for _ in range(new_tokens):
            inputs = self.decode(inputs)
        return time.perf_counter() - start


def main() -> None:
    logging.getLogger("llama-cpp-python").setLevel(logging.ERROR)
    llama.llama_backend_init()
    require_native_build()
    peer = Peer()
    print(llama.__version__, flush=True)
    for line in sys.stdin:
        name, *arguments = json.loads(line)
        print(getattr(peer, name)(*arguments), flush=True)


if __name__ == "__main__":
    main()
