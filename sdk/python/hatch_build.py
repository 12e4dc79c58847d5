"""Generates the package autonet.v1 from the node's protobuf files."""

import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class ProtobufHook(BuildHookInterface):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        protos, out = Path(self.root, "../../src/main/proto").resolve(), Path(self.root, "src")
        package = out / "autonet/v1"
        if not protos.is_dir():
            if package.is_dir():
                return  # A source distribution includes the generated code.
            raise FileNotFoundError(f"{protos} is missing; install from a complete checkout")
        shutil.rmtree(package, ignore_errors=True)
        protoc = [sys.executable, "-m", "grpc_tools.protoc", f"-I{protos}", f"--python_out={out}", f"--pyi_out={out}"]
        subprocess.run([*protoc, *protos.glob("autonet/v1/*.proto")], check=True)
        (package / "__init__.py").touch()
