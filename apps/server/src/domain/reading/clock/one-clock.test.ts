import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";

const ROOT = path.join(import.meta.dirname, "../../../../../..");

/** The code that consumes stored signals. It opens them on the clock that it needs. */
const CONSUMERS = [
	"apps/server/src/domain/{analysis,exports,formulas,practice,recordings,reports,statistics}/**/*.ts",
	"apps/server/src/{replays,routes/history,routes/sensors}/**/*.ts",
	"packages/{formulas,results}/src/**/*.ts",
];

/** Reads a single offset, of a signal or of a sensor. */
const READS_OFFSET = /\.(clockOffsetMs|clock_offset_ms)\b|[{,] clockOffsetMs[, ].*\} =|\boffsetAt\(/;

it("leaves clock offsets to the wrapper", () => {
	const files = globSync(CONSUMERS, { cwd: ROOT })
		.map((file) => file.replaceAll(path.sep, "/"))
		.filter((file) => !/\.test\.ts$|\/testing\//.test(file))
		.filter((file) => READS_OFFSET.test(readFileSync(path.join(ROOT, file), "utf8")));
	expect(files.sort()).toEqual([
		// An inferred offset shows an alarm whether a live result is current.
		"apps/server/src/domain/formulas/live/live-results.ts",
		// These two only store or report the offset.
		"apps/server/src/domain/recordings/recordings.ts",
		"apps/server/src/routes/sensors/sensor-routes.ts",
	]);
});
