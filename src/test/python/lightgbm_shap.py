"""Prints LightGBM's trees for a generated table, its SHAP values of some rows, and their processor time.

Usage: lightgbm_shap.py SEED
"""

import json
import sys
import time

import lightgbm
import numpy as np

TRAINING_ROWS, ROWS, COLUMNS, TREES, LEAVES = 20_000, 5_000, 18, 300, 31


def flatten(root):
    """The arguments of Tree.Builder: a left child keeps its parent's leaf number, and a right one gets the next."""
    leaves, splits = [root], []
    for leaf, _ in enumerate(leaves):
        while "split_feature" in (node := leaves[leaf]):
            splits.append([leaf, node["split_feature"], node["threshold"]])
            leaves[leaf] = node["left_child"]
            leaves.append(node["right_child"])
    return {"splits": splits, "values": [n["leaf_value"] for n in leaves], "covers": [n["leaf_count"] for n in leaves]}


random = np.random.default_rng(int(sys.argv[1]))
# These values and their midpoints are exact as floats, and none is 0, which Autonet reads as missing.
x = (np.floor(32 * random.normal(size=(TRAINING_ROWS, COLUMNS))) + 0.5) / 32
signal = np.sin(x + np.arange(COLUMNS)).sum(axis=1) + (x[:, ::3] * x[:, 1::3]).sum(axis=1) / 2
settings = {"objective": "binary", "num_leaves": LEAVES, "num_threads": 1, "verbose": -1}
model = lightgbm.train(settings, lightgbm.Dataset(x, signal > random.normal(size=TRAINING_ROWS)), TREES)
start = time.process_time()
contributions = model.predict(x[:ROWS], pred_contrib=True, num_threads=1)
result = {
    "seconds": time.process_time() - start,
    "version": lightgbm.__version__,
    "leaves": LEAVES,
    "trees": [flatten(tree["tree_structure"]) for tree in model.dump_model()["tree_info"]],
    "rows": x[:ROWS].tolist(),
    "contributions": contributions[:, :-1].tolist(),
}
print(json.dumps(result))
