"""Prints the shap package's values for a folder's trees: by row and output, one for each input and then the base.

Usage: shap_reference.py MODEL ROWS, where ROWS is a JSON file with the "numbers" and "codes" of each encoded row
"""

import json
import sys
from pathlib import Path

import numpy as np
import shap
from safetensors.numpy import load_file


def converted(vector, covers, max_leaves, row):
    """shap has no test for equality, so a category's split gets a threshold that sends this row the same way."""
    count = len(covers) - 1
    splits = vector[: 4 * count].reshape(count, 4)
    inputs = np.abs(splits[:, 0]).astype(int) - 1
    left, right = (np.where(side < 0, count + ~side, side) for side in splits[:, 2:].astype(int).T)
    thresholds = splits[:, 1].astype(float)
    weights = np.concatenate([np.zeros(count), covers])
    for node in reversed(range(count)):
        weights[node] = weights[left[node]] + weights[right[node]]
        if (column := inputs[node] - len(row["numbers"])) >= 0:
            thresholds[node] = 1e9 if row["codes"][column] == thresholds[node] else -1
    nodes = {
        "children_left": left,
        "children_right": right,
        "children_default": np.where(splits[:, 0] < 0, left, right),
        "features": inputs,
        "thresholds": thresholds,
    }
    return {name: np.concatenate([values, np.full(count + 1, -1)]) for name, values in nodes.items()} | {
        "values": np.concatenate([np.zeros(count), vector[4 * (max_leaves - 1) :][: count + 1]])[:, None],
        "node_sample_weight": weights,
    }


def explained(trees, row):
    numbers = np.array(row["numbers"], np.float32)
    inputs = np.concatenate([np.where(numbers == 0, np.nan, numbers), row["codes"]])[None]
    explainer = shap.TreeExplainer({"trees": trees}, feature_perturbation="tree_path_dependent")
    return [*explainer.shap_values(inputs)[0].tolist(), float(np.ravel(explainer.expected_value)[0])]


def main():
    folder = Path(sys.argv[1])
    tensors = load_file(folder / "model.safetensors")
    outputs, leaves = tensors["header"][:2].astype(int)
    covers = json.loads((folder / "model-statistics.json").read_bytes())["statistics"]["covers"]
    result = []
    for row in json.loads(Path(sys.argv[2]).read_bytes()):
        trees = [converted(tensors["trees"][i], each, leaves, row) for i, each in enumerate(covers)]
        result.append([explained(trees[output::outputs], row) for output in range(outputs)])
    print(json.dumps(result))


main()
