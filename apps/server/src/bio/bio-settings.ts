import { z } from "zod";
import { integer } from "../setting-kinds.ts";

/** Settings for forecasts, the budget and novelty detection. */
export const bioSettings = {
	TIME_ZONE: z
		.string()
		.default("")
		.refine((zone) => zone === "" || isTimeZone(zone), {
			error: "expected an IANA time zone, e.g. Europe/Zurich",
		})
		.describe("Time zone for daily and weekly forecasts. Default: the system time zone."),
	UPLINK_MBIT: integer(0, 1_000_000)
		.default(0)
		.describe("Maximum total bandwidth from one server process to its viewers, in Mbit/s. 0 means no limit."),
	NOVELTY_DETECTOR: z
		.enum(["robust", "welford"])
		.default("robust")
		.describe(
			"Method for detecting unusual values. `welford` uses a simple running mean and standard deviation.",
		),
	TRACE_FILE: z
		.string()
		.min(1)
		.optional()
		.describe("File to which attention and load are recorded, for replays with `bench/replay`."),
};

function isTimeZone(name: string): boolean {
	try {
		new Intl.DateTimeFormat("en", { timeZone: name });
		return true;
	} catch {
		return false; // Intl throws for an unknown time zone.
	}
}
