import { spawnSync } from "node:child_process";

/** Returns `python3` if the one on `PATH` has these modules. `.ci/requirements.txt` lists all that the tests need. */
export function findPython(...modules: readonly string[]): string | undefined {
	const check = "import importlib.util, sys; assert all(map(importlib.util.find_spec, sys.argv[1:]))";
	return spawnSync("python3", ["-c", check, ...modules]).status === 0 ? "python3" : undefined;
}
