import { DAY_MS, phrase, SensoctoError } from "@sensocto/protocol";
import { signalStatisticsSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { StatisticsPart } from "../../domain/statistics/part.ts";
import { statisticsCsv } from "../../domain/statistics/statistics-csv.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { filterParameter } from "../history/filter-parameters.ts";
import { serverClock, sharedOnly } from "../history/requested-range.ts";
import { workOf } from "../request-work.ts";
import { type HistoryAccessContext, requestedSignal } from "./history-access.ts";
import { historyParams } from "./sensor-routes.ts";

interface StatisticsRoutesContext extends HistoryAccessContext {
	readonly me: Pick<Me, "timeZone">;
	readonly statistics: StatisticsPart;
}

const MAX_DAYS = 400;

/** The summaries do not show a gap within a minute. */
const MIN_GAP_S = 60;
const MAX_GAP_S = (40 * DAY_MS) / 1_000;

const date = z.iso
	.date("expected a date such as 2026-03-01")
	.refine((text) => text >= "1970" && text < "9999", "expected a year from 1970 to 9998");

const querystring = z.object({
	from: date.describe("The first day."),
	to: date.describe(`The last day, which is included. A request covers at most ${MAX_DAYS} days.`),
	every: signalStatisticsSchema.shape.every.default("day"),
	zone: z
		.string()
		.max(64)
		.optional()
		.describe("Time zone. Default: that of the caller's profile, or else UTC."),
	clock: serverClock,
	field: z.string().max(64).optional().describe("A field of a vector. Default: the first."),
	meter: signalStatisticsSchema.shape.meter
		.unwrap()
		.optional()
		.describe("Reads the signal as a meter that counts up for life, or that regularly restarts at zero."),
	max_gap_s: z.coerce
		.number()
		.min(MIN_GAP_S)
		.max(MAX_GAP_S)
		.optional()
		.describe("A longer interval between samples is a gap. Default: 7200, or 60 for signals of the body."),
	filter: filterParameter,
	format: z.enum(["json", "csv"]).default("json"),
	shared_only: sharedOnly,
});

const content = {
	"application/json": { schema: signalStatisticsSchema },
	"text/csv": { schema: z.string() },
};

/** Registers the route for a signal's statistics. */
export async function statisticsRoutes(app: TypedApp, context: StatisticsRoutesContext): Promise<void> {
	const { readStatistics } = context.statistics;
	app.get(
		"/api/sensors/:id/attributes/:attribute/statistics",
		{
			config: { permission: "sensor:see past", audit: { inHandler: "read history" } },
			schema: {
				summary: "Get an attribute's statistics by hour, day or month",
				description: "Uses only the samples that the caller may read. See [the manual](/help/statistics).",
				tags: ["sensors"],
				params: historyParams,
				querystring,
				response: { 200: { description: "One entry for each period.", content } },
			},
		},
		async ({ identity, params, query }, reply) => {
			checkDates(query.from, query.to);
			const zone = query.zone ?? (await context.me.timeZone(identity));
			const signal = await requestedSignal(context, { identity, params, query }, workOf(identity, reply));
			const statistics = await readStatistics(signal, { ...query, zone, maxGapS: query.max_gap_s });
			if (query.format === "json") return statistics;
			const name = [params.id, signal.attributeId, query.from, query.to].join("_").replace(/[^\w-]/g, "-");
			reply
				.type("text/csv; charset=utf-8")
				.header("content-disposition", `attachment; filename="${name}.csv"`);
			return statisticsCsv(statistics);
		},
	);
}

function checkDates(from: string, to: string): void {
	if (from > to)
		throw new SensoctoError("validation_failed", { received: phrase`the first day is after the last` });
	const days = (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;
	if (days <= MAX_DAYS) return;
	throw new SensoctoError("validation_failed", {
		received: phrase`statistics cover at most ${MAX_DAYS} days, but the range has ${days}`,
	});
}
