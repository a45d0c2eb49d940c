import { existsSync } from "node:fs";
import path from "node:path";

/** Test data that is not part of the repository. It is in the directory `shared` next to the checkout. */
const DIRECTORY = path.resolve(import.meta.dirname, "../../../../shared");

/** Returns the path of external test data. If the data is missing, prints why its tests are skipped and returns `undefined`. */
export function findExternalData(name: string): string | undefined {
	const found = path.join(DIRECTORY, name);
	if (existsSync(found)) return found;
	process.stderr.write(
		`Skipping the tests that need ${found}. See "External test data" in apps/server/test/README.md.\n`,
	);
	return undefined;
}
