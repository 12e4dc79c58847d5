"""Divides data sets among a bounty's owner and four unequal holders.

Usage: bounty_splits.py DATA OUT NAME,... SEED,...
Writes OUT/NAME-SEED/{test,final,few,holder0..3}.csv, with the target in the column "label".
NAME-weak is that set with most labels shuffled. In NAME-200 the owner has only 200 test rows.
"""

import gzip
import json
import sys
from pathlib import Path

import numpy as np
import pandas as pd

IMAGES = {"digits": ("optdigits-1797", 10, 65), "fashion": ("fashion14-10k+1k", 14, 197)}
HOLDER_SIZES = np.array([8, 4, 2, 1])
MAX_ROWS = 11000
FEW_ROWS = 50


def load(data, name):
    if name.endswith("-weak"):
        table, random = load(data, name.removesuffix("-weak")), np.random.default_rng(0)
        labels = table.label.to_numpy()
        return table.assign(label=np.where(random.random(len(table)) < 0.6, random.permutation(labels), labels))
    if name in IMAGES:
        file, header, width = IMAGES[name]
        content = gzip.decompress(Path(f"src/main/resources/data/{file}.u8.gz").read_bytes())
        rows = np.frombuffer(content[header:], np.uint8).reshape(-1, width)
        return pd.DataFrame(rows[:, :-1]).add_prefix("pixel").assign(label=[f"class{c}" for c in rows[:, -1]])
    if name == "adult":
        names = [f"c{i}" for i in range(14)] + ["label"]
        return pd.read_csv(data / "adult/adult.data.gz", names=names, skipinitialspace=True)
    label = json.loads((data / "tables/index.json").read_text())[name]["label"]
    parts = [pd.read_csv(data / f"tables/{name}/{part}.csv.gz") for part in ("train", "test")]
    return pd.concat(parts, ignore_index=True).rename(columns={label: "label"})


def split(table, seed, owner_rows):
    """Each class, or each quartile of a number, has its own odds of going to each holder."""
    random = np.random.default_rng(seed)
    table = table.iloc[random.permutation(len(table))[:MAX_ROWS]]
    tested = min(2000, len(table) // 4)
    scored = 3000 if len(table) == MAX_ROWS else len(table) // 4
    test, final, pool = np.split(np.arange(len(table)), [tested, tested + scored])
    if pd.api.types.is_numeric_dtype(table.label):
        group = pd.qcut(table.label, 4, labels=False).to_numpy()
    else:
        group = pd.factorize(table.label, sort=True)[0]
    odds = HOLDER_SIZES * random.gamma(3.0, size=(group.max() + 1, len(HOLDER_SIZES)))
    limits = odds.cumsum(1) / odds.sum(1, keepdims=True)
    holder = (random.random((len(pool), 1)) > limits[group[pool]]).sum(1)
    holder[:FEW_ROWS] = -1
    parts = {"test": test[:owner_rows], "final": final, "few": pool[:FEW_ROWS]}
    parts |= {f"holder{i}": pool[holder == i] for i in range(len(HOLDER_SIZES))}
    return {part: table.iloc[rows] for part, rows in parts.items()}


def main(data, out, names, seeds):
    for name in names.split(","):
        base, _, suffix = name.rpartition("-")
        owner_rows = int(suffix) if suffix.isdigit() else None
        table = load(Path(data), base if owner_rows else name)
        for seed in seeds.split(","):
            folder = Path(out, f"{name}-{seed}")
            folder.mkdir(parents=True, exist_ok=True)
            for part, rows in split(table, int(seed), owner_rows).items():
                rows.to_csv(folder / f"{part}.csv", index=False)


if __name__ == "__main__":
    main(*sys.argv[1:])
