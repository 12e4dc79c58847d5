"""The inputs of large_job.py. `large_job_tables.py NAME ROWS TEST_ROWS` writes train.csv and test.csv with the function NAME."""

import sys

import numpy as np
import pyarrow as pa
from numpy.random import Generator
from numpy.typing import NDArray
from pyarrow import csv

Numbers = NDArray[np.float64]
Codes = NDArray[np.int64]
Columns = dict[str, pa.Array]


def names(prefix: str, codes: Codes) -> pa.Array:
    return pa.array([f"{prefix}{code}" for code in range(codes.max() + 1)]).take(codes)


def skewed(random: Generator, count: int, rows: int) -> Codes:
    """Categories of which the first are the most frequent."""
    return random.integers(1 + random.integers(count, size=rows))


def yes_or_no(random: Generator, signal: Numbers) -> pa.Array:
    return pa.array(np.where(signal > random.standard_normal(len(signal)), "yes", "no"))


def mixed(random: Generator, rows: int) -> Columns:
    """Two classes whose odds depend on 20 numbers, some pairs and six categories. Every fourth number has missing values."""
    numbers = random.standard_normal((20, rows))
    signal = np.zeros(rows)
    columns = {}
    for i, values in enumerate(numbers):
        signal += values * numbers[i - 1] / 2 if i % 3 == 2 else np.sin(values + i)
        columns[f"x{i}"] = pa.array(values.round(4), mask=random.random(rows) < (0.1 if i % 4 == 0 else 0))
    for i, count in enumerate((2, 5, 10, 20, 50, 200)):
        codes = skewed(random, count, rows)
        signal += np.sin(codes + i) / 2
        columns[f"c{i}"] = names("kind", codes)
    return columns | {"label": yes_or_no(random, signal)}


def products(random: Generator, rows: int) -> Columns:
    """Two classes whose odds depend on a few products of 24 numbers and two categories. Most numbers are noise."""
    x = random.standard_normal((24, rows))
    region, plan = random.integers(12, size=rows), random.integers(4, size=rows)
    signal = x[0] * x[1] + 0.7 * x[2] * x[3] + 0.8 * x[4] * (plan - 1.5) / 1.5 + 0.5 * x[5] * np.sin(region) + 0.5 * x[6]
    columns = {f"x{i}": pa.array(values.round(4)) for i, values in enumerate(x)}
    return columns | {"region": names("region", region), "plan": names("plan", plan), "label": yes_or_no(random, signal)}


def categorical(random: Generator, rows: int) -> Columns:
    """Five classes that depend on 14 columns of 2 to 2,000 categories, on two pairs of them, and on an age and an amount."""
    classes = 5
    counts = (2, 3, 4, 6, 8, 12, 16, 24, 40, 60, 100, 250, 600, 2_000)
    # The effects are drawn before the rows, so that they are the same at every size.
    effects = [random.normal(scale=0.45, size=(count, classes)) for count in counts]
    pairs = {(i, j): random.normal(scale=0.6, size=(counts[i], counts[j], classes)) for i, j in ((1, 4), (2, 5))}
    slopes = random.normal(scale=0.5, size=(2, classes))
    codes = [skewed(random, count, rows) for count in counts]
    age, amount = random.integers(18, 90, size=rows), random.lognormal(3, 1, rows)
    scores = np.column_stack(((age - 54) / 21, np.log(amount) - 3)) @ slopes + random.gumbel(size=(rows, classes))
    for effect, column in zip(effects, codes, strict=True):
        scores += effect[column]
    for (i, j), effect in pairs.items():
        scores += effect[codes[i], codes[j]]
    columns = {f"c{i}": names("kind", column) for i, column in enumerate(codes)}
    return columns | {"age": pa.array(age), "amount": pa.array(amount.round(2)), "label": names("class", scores.argmax(axis=1))}


def wide(random: Generator, rows: int) -> Columns:
    """A value that depends on 40 of 200 correlated columns: measurements, counts and flags that are mostly 0."""
    weights = random.standard_normal(40) / np.sqrt(np.arange(1, 41))
    factors = random.standard_normal((10, rows))
    label = random.standard_normal(rows)
    columns = {}
    for i in range(200):
        values = 0.6 * factors[i % 10] + 0.8 * random.standard_normal(rows)
        cells = values.round(3) if i % 4 < 2 else np.floor(np.exp(values)) if i % 4 == 2 else (values > 1.3).astype(float)
        columns[f"x{i}"] = pa.array(cells)
        if i % 5 == 0:
            label += weights[i // 5] * (np.tanh(cells) + (cells > 0.5) * factors[(i + 1) % 10] / 2)
    return columns | {"label": pa.array((50 + 10 * label).round(2))}


def rare(random: Generator, rows: int) -> Columns:
    """Payments, of which a few percent are disputed: skewed amounts, counts, thresholds, and gaps that carry information."""
    shop_risk, country_risk = random.normal(scale=0.7, size=400), random.normal(scale=0.4, size=30)
    shop, country, device = skewed(random, 400, rows), skewed(random, 30, rows), skewed(random, 5, rows)
    usual = random.lognormal(3.5, 0.8, rows)
    amount, days = usual * random.lognormal(0, 0.7, rows), np.floor(random.exponential(400, rows))
    hour, tries = random.integers(24, size=rows), random.poisson(0.6, rows)
    distance, unlocated = 20 * random.pareto(1.5, rows), random.random(rows) < 0.15
    scores = random.standard_normal((8, rows))
    odds = shop_risk[shop] + country_risk[country] + np.maximum(0, np.log(amount / usual)) + 0.35 * tries - 5
    odds += 1.2 * (days < 30) + 0.9 * (hour < 5) * (device > 0) + np.where(unlocated, 0.7, 0.25 * np.log1p(distance) - 0.6)
    odds += 0.5 * scores[0] + 0.3 * np.abs(scores[1]) + 0.2 * scores[2]
    numbers = {"amount": amount.round(2), "usual": usual.round(2), "days": days, "hour": hour, "tries": tries}
    numbers |= {f"score{i}": values.round(3) for i, values in enumerate(scores)}
    return {name: pa.array(values) for name, values in numbers.items()} | {
        "distance": pa.array(distance.round(1), mask=unlocated),
        "shop": names("shop", shop),
        "country": names("country", country),
        "device": names("device", device),
        "label": pa.array(np.where(odds > random.logistic(size=rows), "yes", "no")),
    }


def write(name: str, rows: int, test_rows: int) -> None:
    table = pa.table(globals()[name](np.random.default_rng(1), rows + test_rows))
    options = csv.WriteOptions(quoting_style="none")
    csv.write_csv(table.slice(0, rows), "train.csv", options)
    csv.write_csv(table.slice(rows), "test.csv", options)


if __name__ == "__main__":
    write(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]))
