import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";

const SOURCE = path.join(import.meta.dirname, "..");

/** Code that repeats a mechanism of "Background work" in ARCHITECTURE.md, and the files that have a reason for it. */
const RULES = [
	{
		instead: "SerialQueue",
		pattern: /([\w.#]+) = \1\s*\.then\(/,
		except: [],
	},
	{
		instead: "KeyedQueue or SingleFlight",
		pattern: /new Map<\w+, Promise</,
		except: [
			"infrastructure/single-flight.ts",
			// Caches of results.
			"domain/exports/signal-catalogue.ts",
			"web/http/api-description.ts",
			// These two only wait for work that has started elsewhere.
			"domain/sensors/live/sensors.ts",
			"web/devices/device-sessions.ts",
		],
	},
	{
		instead: "PendingWrites",
		pattern: /#?(unsaved|unwritten) = new (Set|Map)</,
		// A queue on disk.
		except: ["infrastructure/outbound/delivery-queue.ts"],
	},
	{
		instead: "Threads",
		pattern: /from "(node:)?worker_threads"/,
		except: ["infrastructure/thread-pool.ts", "infrastructure/threads.ts"],
	},
];

const sources = globSync("**/*.ts", { cwd: SOURCE })
	.map((file) => file.replaceAll(path.sep, "/"))
	.filter((file) => !/\.test\.ts$|\/testing\//.test(file))
	.map((file) => ({ file, code: readFileSync(path.join(SOURCE, file), "utf8") }));

it.each(RULES)("has no second $instead", ({ except, pattern }) => {
	const matching = sources.filter(({ code }) => pattern.test(code));
	expect(matching.map(({ file }) => file).sort()).toEqual(except.toSorted());
});
