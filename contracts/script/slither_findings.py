"""Compares slither's JSON report on src/ with the accepted findings, and fails on a new or an obsolete one."""

import json
import sys
from pathlib import Path


def findings(report: Path) -> dict[tuple[str, str], str]:
    """Returns the description of each finding by its detector and its place, `File.name`."""
    found = {}
    for finding in json.loads(report.read_text())["results"].get("detectors", []):
        element = finding["elements"][0]
        file = Path(element["source_mapping"]["filename_relative"])
        if file.parts[0] == "src":
            found[finding["check"], f"{file.stem}.{element['name']}"] = finding["description"]
    return found


def accepted(table: Path) -> set[tuple[str, str]]:
    rows = [line.split("\t") for line in table.read_text().splitlines()[1:]]
    return {(detector, place) for detector, places, _reason in rows for place in places.split()}


def main(report: Path, table: Path) -> int:
    found, known = findings(report), accepted(table)
    for detector, place in sorted(found.keys() - known):
        print(f"{detector} in {place}: fix it, or explain it in {table}\n{found[detector, place]}")
    for detector, place in sorted(known - found.keys()):
        print(f"{detector} in {place} is no longer found: remove it from {table}")
    return int(found.keys() != known)


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), Path(sys.argv[2])))
