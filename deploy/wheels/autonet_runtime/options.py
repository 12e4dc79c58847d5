"""Applies the table deploy/jvm-options, whose first lines describe its format."""

import os
import re
import sys
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from pathlib import Path

# The class archive needs compressed pointers, which end at 32 GiB.
MAX_HEAP_MEBIBYTES = 30_000

LARGE_HEAP = r"(?i)([3-9]|\d\d+)g|(2[1-9]\d\d|[3-9]\d{3}|\d{5,})m"


class Options:
    """The flags, environment, facts and order of jars for one command on Java `feature`."""

    def __init__(self, table: str, words: Sequence[str], feature: int, environment: Mapping[str, str]) -> None:
        self.flags: list[str] = []
        self.boot: list[str] = []
        self.first: list[str] = []
        self.environment = dict(environment)
        self.facts = {"@wheel", *(f"@java{number}" for number in range(feature + 1))}
        self._line = " ".join(words) + " $ "
        applies = False
        for row in table.splitlines():
            keyword, _, values = row.strip().partition(" ")
            if keyword == "when" or (applies and keyword in ("and", "unless")):
                applies = any(map(self._holds, values.split(" | "))) != (keyword == "unless")
            elif applies and keyword == "stop":
                break
            elif applies and keyword not in ("", "#"):
                self._act(keyword, values.split())

    def _holds(self, pattern: str) -> bool:
        if pattern == "@avx512":
            # An emulated machine can show its host's processor.
            return sys.platform == "linux" and os.uname().machine == "x86_64" and "avx512vl" in _read("/proc/cpuinfo")
        if pattern == "@huge-pages":
            return "[madvise]" in _read("/sys/kernel/mm/transparent_hugepage/enabled")
        return pattern in self.facts if pattern.startswith("@") else fnmatchcase(self._line, pattern + " *")

    def _act(self, action: str, values: list[str]) -> None:
        match action:
            case "flags":
                self.flags += values
            case "boot":
                self.boot += values
            case "first":
                self.first += values
            case "fact":
                self.facts.update(values)
            case "set" | "default":
                for name, value in (each.split("=", 1) for each in values):
                    if action == "set" or not self.environment.get(name):
                        self.environment[name] = value
            case "unset":
                for name in values:
                    self.environment.pop(name, None)
            case "tier":
                tier = self.environment.get("AUTONET_TIER") or values[0]
                self.flags.append(f"-XX:TieredStopAtLevel={tier}")
                self.facts.add(f"@tier{tier}")
            case "heap":
                self._choose_heap(self.environment.get("AUTONET_HEAP") or " ".join(values))
            case _:
                raise ValueError(f"jvm-options has the unknown action {action}")

    def _choose_heap(self, heap: str) -> None:
        if share := re.fullmatch(r"([1-9]\d?)%( \d+)?", heap):
            memory = memory_limit()
            if memory is None:
                self.facts.add("@unknown-memory")
                return
            margin = int(share[2] or 0)
            heap = f"{max(margin, min(memory * int(share[1]) // 100, memory - margin, MAX_HEAP_MEBIBYTES))}m"
        self.flags.append(f"-Xmx{heap}")
        if re.fullmatch(LARGE_HEAP, heap):
            self.facts.add("@large-heap")


def memory_limit() -> int | None:
    """MiB of the machine, or the lowest limit of this control group and its parents. None without /proc."""
    machine = _read("/proc/meminfo").split()
    if not machine:
        return None
    limits = [int(machine[1]) >> 10]
    for line in _read("/proc/self/cgroup").splitlines():
        _, controllers, group = line.split(":", 2)
        if not controllers or "memory" in controllers.split(","):
            root, file = ("/memory", "memory.limit_in_bytes") if controllers else ("", "memory.max")
            for each in (Path(group), *Path(group).parents):
                if (limit := _read(f"/sys/fs/cgroup{root}{each}/{file}").strip()).isdigit():
                    limits.append(int(limit) >> 20)
    return min(limits)


def _read(path: str) -> str:
    """A file of the Linux kernel, or nothing."""
    try:
        return Path(path).read_text(errors="replace") if sys.platform == "linux" else ""
    except OSError:
        return ""
