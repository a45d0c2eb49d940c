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
			"domain/reading/signal-catalogue.ts",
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
		instead: "retry loop (Retries, PendingWrites or Job)",
		pattern: /\bbackoffMs\(|\bRETRY(_MS)?\b|(after|setTimeout)\([^;]*[rR]etry/,
		// Commands and the launcher of the embedded database also run without a server.
		ignore: /^cli\/|^infrastructure\/database\/embedded\//,
		except: [
			"infrastructure/job.ts",
			"infrastructure/pending-writes.ts",
			"infrastructure/retries.ts",
			// Queues on disk.
			"infrastructure/outbound/delivery-queue.ts",
			"storage/history/write/repo-replicator.ts",
			// These keep a connection or a process alive, so no attempt is the last.
			"domain/calls/janus/janus-process.ts",
			"infrastructure/circuit-breaker.ts",
			"storage/iroh/iroh-connection-manager.ts",
			"web/mqtt/broker/broker-client.ts",
			// A caller waits for the result.
			"infrastructure/cluster/cluster-owners.ts",
			"infrastructure/database/migrate.ts",
			"storage/blobs/shared/s3-client.ts",
			// It gives up after four retries, because a sign-in link expires.
			"infrastructure/mail/mailer.ts",
			// A quiet period, and no retry.
			"bio/novelty/habituation.ts",
		],
	},
	{
		instead: "announcement of a retry (Retries, PendingWrites or Job)",
		pattern: /["`][^"`\n]*([;(] ?retrying|will (retry|be retried|try again)|(tries|trying) again)/i,
		ignore: /^cli\//,
		except: [
			"infrastructure/pending-writes.ts",
			// Connections, whose state the dashboard shows.
			"storage/iroh/iroh-stats.ts",
			"web/mqtt/broker/broker-client.ts",
		],
	},
	{
		instead: "Threads",
		pattern: /from "(node:)?worker_threads"/,
		except: [
			"infrastructure/shared-threads.ts",
			"infrastructure/thread-pool.ts",
			"infrastructure/threads.ts",
		],
	},
];

const sources = globSync("**/*.ts", { cwd: SOURCE })
	.map((file) => file.replaceAll(path.sep, "/"))
	.filter((file) => !/\.test\.ts$|\/testing\//.test(file))
	.map((file) => ({ file, code: readFileSync(path.join(SOURCE, file), "utf8") }));

it.each(RULES)("has no second $instead", ({ except, ignore, pattern }) => {
	const matching = sources.filter(({ code, file }) => pattern.test(code) && !ignore?.test(file));
	expect(matching.map(({ file }) => file).sort()).toEqual(except.toSorted());
});
