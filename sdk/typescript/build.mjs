// Generates the protobuf messages and compiles the package.
import { execSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";

const run = (command) => execSync(command, { stdio: "inherit" });

// For an install from a path, npm runs this script without installing its tools.
if (!existsSync("node_modules/typescript")) {
  run("npm ci --prefix . --include=dev --ignore-scripts --no-audit --no-fund");
}
rmSync("dist", { recursive: true, force: true });
run("buf generate ../../src/main/proto");
run("tsc");
