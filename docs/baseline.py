"""Trains LightGBM with its defaults on a CSV table, as a baseline for `autonet train`, and prints its accuracy.

pip install lightgbm pandas scikit-learn
python3 docs/baseline.py examples/penguins.csv --label species
"""

import argparse

import lightgbm
import pandas as pd
from sklearn.model_selection import train_test_split


def read_split(data: str, test: str | None) -> list[pd.DataFrame]:
    """Returns the training and test rows, with text columns as categories that both share."""
    parts = [pd.read_csv(path, skipinitialspace=True) for path in (data, test) if path]
    table = pd.concat(parts, ignore_index=True)
    table = table.astype(dict.fromkeys(table.select_dtypes(exclude="number").columns, "category"))
    if test:
        return train_test_split(table, train_size=len(parts[0]), shuffle=False)
    return train_test_split(table, test_size=0.2, random_state=1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("data", help="a CSV file with a header")
    parser.add_argument("--label", required=True, help="the column of classes")
    parser.add_argument("--test", help="a CSV file of test rows (default: a random fifth of the data)")
    options = parser.parse_args()

    training, test = read_split(options.data, options.test)
    model = lightgbm.LGBMClassifier(n_jobs=1, verbose=-1)
    model.fit(training.drop(columns=options.label), training[options.label])
    accuracy = model.score(test.drop(columns=options.label), test[options.label])
    print(f"LightGBM {lightgbm.__version__}: accuracy {accuracy:.2%} on {len(test):,} rows")


if __name__ == "__main__":
    main()
