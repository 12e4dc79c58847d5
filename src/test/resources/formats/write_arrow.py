"""Writes Arrow schemas and the Parquet files that depend on them into the current folder. Needs pyarrow."""

import base64
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
import pyarrow.parquet.encryption as pe

UNITS = ("s", "ms", "us", "ns")


class PlainKeys(pe.KmsClient):
    """Wraps nothing: the files hold no secret."""

    def wrap_key(self, key: bytes, _master: str) -> bytes:
        return base64.b64encode(key)


def schemas() -> None:
    """A line with a unit, a zone and their schema, for the tables of CrossFormatTest."""
    lines = []
    for unit, zone in zip(UNITS, ("UTC", "-08:00", "Asia/Kolkata", "Europe/Berlin"), strict=True):
        types = {"took": pa.duration(unit), "called": pa.timestamp("ms", zone), "share": pa.float64(), "y": pa.string()}
        lines.append(f"{unit} {zone} {base64.b64encode(pa.schema(types).serialize()).decode()}\n")
    Path("arrow-schemas.txt").write_text("".join(lines))


def tables() -> None:
    """Every duration is 2,710 seconds."""
    columns = {"laps": pa.array([[2710]], pa.list_(pa.duration("s")))}
    columns |= {unit: pa.array([2710 * 1000**i], pa.duration(unit)) for i, unit in enumerate(UNITS)}
    columns["at"] = pa.array([1_720_000_800_000], pa.timestamp("ms", "Europe/Berlin"))
    pq.write_table(pa.table(columns), "durations.parquet")
    for name, readable in ("footer", False), ("column", True):
        settings = pe.EncryptionConfiguration(footer_key="f", column_keys={"c": ["x"]}, plaintext_footer=readable)
        keys = pe.CryptoFactory(lambda _: PlainKeys()).file_encryption_properties(pe.KmsConnectionConfig(), settings)
        pq.write_table(pa.table({"x": [1], "y": [2]}), f"encrypted-{name}.parquet", encryption_properties=keys)


schemas()
tables()
