"""Reads the files that ResultReadersTest wrote into a folder with pandas, NumPy and DuckDB, and checks their values."""

import sys
from pathlib import Path

import duckdb
import numpy as np
import pandas as pd

TEXT = '=süß, "🙂"\n'
ENTITIES = [{"label": "PER", "score": 0.5, "span": [0, 4]}, None, {"label": None, "score": 1.0, "span": []}]


def check_mixed(folder: Path) -> None:
    tenth = float(np.float32(0.1))
    assert duckdb.read_parquet(str(folder / "mixed.parquet")).fetchall() == [
        (0, 2, TEXT, 0.1, True, [tenth, -2.0], ENTITIES, '{"a":1}', None, "007"),
        (1, 3, None, None, None, None, None, None, "INPUT_INVALID: no; fix it", ""),
        (2, 5, "", None, False, [3.0, 4.0], [], None, None, "c"),
    ]
    lines = duckdb.read_json(str(folder / "mixed.jsonl")).select("text, entities, kept.text").fetchall()
    assert lines == [(TEXT, ENTITIES, "007"), (None, None, ""), ("", [], "c")], lines

    table = pd.read_parquet(folder / "mixed.parquet")
    assert table["embedding"][0].dtype == np.float32
    assert list(table["entities"][0][0]["span"]) == [0, 4]
    assert list(table["input_text"]) == ["007", "", "c"]
    assert pd.read_json(folder / "mixed.jsonl", lines=True)["entities"][0] == ENTITIES
    assert list(pd.read_csv(folder / "mixed.csv")["e1"].fillna(0)) == [-2, 0, 4]

    expected = np.array([[0.1, -2], [np.nan, np.nan], [3, 4]], dtype=np.float32)
    np.testing.assert_array_equal(np.load(folder / "mixed.npy"), expected, strict=True)


def check_large(folder: Path) -> None:
    array = np.load(folder / "large.npy", mmap_mode="r")
    assert (array == np.arange(len(array))[:, None]).all()
    parquet = str(folder / "large.parquet")
    np.testing.assert_array_equal(np.stack(pd.read_parquet(parquet)["embedding"]), np.asarray(array), strict=True)
    query = "SELECT count(*) FROM read_parquet(?) WHERE embedding[384] = input AND file = input || '.png'"
    assert duckdb.execute(query, [parquet]).fetchall() == [(len(array),)]
    groups = duckdb.execute("SELECT num_row_groups FROM parquet_file_metadata(?)", [parquet]).fetchall()[0][0]
    print(array.shape, groups, "row groups")


def check_predictions(folder: Path) -> None:
    exact = pd.read_csv(folder / "vectors.csv").filter(regex=r"^e\d").to_numpy(np.float32)
    np.testing.assert_array_equal(np.load(folder / "vectors.npy"), exact, strict=True)
    np.testing.assert_array_equal(np.stack(pd.read_parquet(folder / "vectors.parquet")["embedding"]), exact)
    values = pd.read_csv(folder / "values.csv", float_precision="round_trip")
    pd.testing.assert_frame_equal(pd.read_parquet(folder / "values.parquet"), values, check_dtype=False)
    np.testing.assert_array_equal(np.load(folder / "values.npy"), values["value"].to_numpy(float), strict=True)
    print(exact.shape, values.shape)


if __name__ == "__main__":
    for check in (check_mixed, check_large, check_predictions):
        check(Path(sys.argv[1]))
