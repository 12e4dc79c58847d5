"""Applies the table deploy/jvm-options, whose first lines describe its format."""

import math
import os
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from pathlib import Path

# The class archive needs compressed pointers, which end at 32 GiB.
MAX_HEAP_MEBIBYTES = 30_000

SMALL_FILE_BYTES = 65_536
SMALL_FILE_LINES = 600

LARGE_HEAP = r"(?i)([3-9]|\d\d+)g|(2[1-9]\d\d|[3-9]\d{3}|\d{5,})m"


class Options:
    """The flags, environment, facts and order of jars for one command on Java `feature`."""

    def __init__(self, table: str, words: Sequence[str], feature: int, environment: Mapping[str, str]) -> None:
        self.flags: list[str] = []
        self.boot: list[str] = []
        self.first: list[str] = []
        self.environment = dict(environment)
        self.facts = {"@wheel", *(f"@java{number}" for number in range(feature + 1))}
        self._words = words
        self._line = " ".join(words) + " $ "
        applies = False
        for row in table.splitlines():
            keyword, _, values = row.strip().partition(" ")
            if keyword == "when" or (applies and keyword in ("and", "unless")):
                applies = any(map(self._holds, values.split(" | "))) != (keyword == "unless")
            elif applies and keyword == "only":
                applies = all(word.split("=")[0] in values.split() for word in self._line.split() if word[0] == "-")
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
        if pattern == "@small-file":
            return any(map(_is_small, self._words[1:2]))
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
            case "cores":
                self._choose_cores()
            case _:
                raise ValueError(f"jvm-options has the unknown action {action}")

    def _choose_cores(self) -> None:
        given = " ".join(self.environment.get(name, "") for name in ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"))
        if sys.platform == "linux" and "ActiveProcessorCount" not in given and (limit := cpu_limit()):
            self.flags.append(f"-XX:ActiveProcessorCount={min(limit, len(os.sched_getaffinity(0)))}")

    def _choose_heap(self, heap: str) -> None:
        limit = memory_limit()
        if share := re.fullmatch(r"([1-9]\d?)%( \d+)?", heap):
            machine = _read("/proc/meminfo").split()
            if not machine:
                self.facts.add("@unknown-memory")
                return
            memory = min(int(machine[1]) >> 10, limit or sys.maxsize)
            margin = int(share[2] or 0)
            heap = f"{max(margin, min(memory * int(share[1]) // 100, memory - margin, MAX_HEAP_MEBIBYTES))}m"
        # The kernel kills a process at its limit without a message, so a default heap leaves a quarter for the rest.
        if limit and not self.environment.get("AUTONET_HEAP"):
            mebibytes = int(heap[:-1]) * (1024 if heap.endswith("g") else 1)
            heap = heap if mebibytes <= limit * 3 // 4 else f"{limit * 3 // 4}m"
        self.flags.append(f"-Xmx{heap}")
        if re.fullmatch(LARGE_HEAP, heap):
            self.facts.add("@large-heap")


def _is_small(name: str) -> bool:
    file = Path(name)
    try:
        fits = file.is_file() and file.stat().st_size <= SMALL_FILE_BYTES
        return fits and file.read_bytes().count(b"\n") <= SMALL_FILE_LINES
    except OSError:
        return False


def memory_limit() -> int | None:
    """The lowest limit of this control group and its parents, in MiB."""
    files = (f"{group}/{name}" for group in _groups("memory") for name in ("memory.max", "memory.limit_in_bytes"))
    return min((int(limit) >> 20 for file in files if (limit := _read(file).strip()).isdigit()), default=None)


def cpu_limit() -> int | None:
    """The same for CPU time, in cores and rounded up."""
    limits = []
    for group in _groups("cpu"):
        text = " ".join(_read(f"{group}/cpu.{name}") for name in ("max", "cfs_quota_us", "cfs_period_us"))
        if quota := re.fullmatch(r"\s*(\d+)\s+(\d+)\s*", text):
            limits.append(math.ceil(int(quota[1]) / int(quota[2])))
    return min(limits, default=None)


def _groups(controller: str) -> Iterator[str]:
    """The folders of this process's control groups and their parents, of version 2 or 1."""
    for line in _read("/proc/self/cgroup").splitlines():
        _, controllers, group = line.split(":", 2)
        if not controllers or controller in controllers.split(","):
            root = f"/sys/fs/cgroup/{controller}" if controllers else "/sys/fs/cgroup"
            yield from (f"{root}{each}".rstrip("/") for each in (Path(group), *Path(group).parents))


def _read(path: str) -> str:
    """A file of the Linux kernel, or nothing."""
    try:
        return Path(path).read_text(errors="replace") if sys.platform == "linux" else ""
    except OSError:
        return ""
