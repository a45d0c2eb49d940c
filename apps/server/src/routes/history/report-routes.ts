import {
	comparisonSchema,
	conditionReportSchema,
	detrendSchema,
	reportSchema,
} from "@sensocto/protocol/schemas";
import type { FastifyReply } from "fastify";
import { z } from "zod";
import { type ConditionsContext, conditionReport } from "../../domain/reports/conditions.ts";
import { csvOf, reportCsv } from "../../domain/reports/report-csv.ts";
import type { Reports } from "../../domain/reports/reports.ts";
import { idList } from "../../infrastructure/id-list.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";
import { version } from "../../infrastructure/version.ts";
import { workOf } from "../request-work.ts";
import { rangeParameters, readRange } from "./requested-range.ts";

const READ = { permission: "platform:see", audit: { inHandler: "read history" } } satisfies RouteConfig;
const CSV = { description: "The file.", content: { "text/csv": { schema: z.string() } } };
/** Maximum number of sensors in a report by condition. */
const MAX_SENSORS = 100;

const description =
	"Uses only signals whose history you may read. See [the manual](/help/sessions). Not a medical device.";
const params = z.object({ id: z.uuid().describe("The id of a session or of one of your recordings.") });
const person = z.string().min(1).max(1_000).describe("The `id` of a person in the report.");
const detrend = detrendSchema.default("none");
const part = z.object({ person: person.optional(), detrend });
const only = z.enum(["people", "synchrony"]).describe("Computes only this list and leaves the other empty.");
const whole = part.extend({ only: only.optional() });
const byCondition = z
	.object({
		sensors: idList(MAX_SENSORS).refine((ids) => ids.length > 0, "expected at least one sensor"),
		markers: idList(MAX_SENSORS).optional().describe("The sensors with the events. Default: each one's own."),
		attribute: z.string().optional().describe("The signal with the events."),
		event: z
			.union([z.string(), z.array(z.string())])
			.optional()
			.describe("An event to use. Default: all."),
		length_s: z.coerce.number().min(1).optional().describe("The length of every phase."),
		...rangeParameters,
		detrend,
	})
	.refine(
		({ markers = [], sensors }) => markers.length <= 1 || markers.length === sensors.length,
		"markers must name one sensor, or one for each of the sensors",
	);

const route = <Input, Output>(summary: string, input: Input, output: Output) => ({
	config: READ,
	schema: { summary, description, tags: ["recordings"], ...input, response: { 200: output } },
});
const attach = (reply: FastifyReply, name: string) =>
	reply.type("text/csv; charset=utf-8").header("content-disposition", `attachment; filename="${name}.csv"`);

/** Registers the routes for reports. */
export async function reportRoutes(app: TypedApp, reports: Reports, context: ConditionsContext) {
	const serverVersion = version();
	app.get(
		"/api/reports/:id",
		route(
			"Get the report of a session or recording",
			{ params, querystring: whole },
			z.object({ report: reportSchema }),
		),
		async ({ identity, params, query }, reply) => ({
			report: await reports.report(identity, params.id, query, workOf(identity, reply)),
		}),
	);

	app.get(
		"/api/reports/:id/csv",
		route("Export a report as CSV, with one value per row", { params, querystring: part }, CSV),
		async ({ identity, params, query }, reply) => {
			const report = await reports.report(identity, params.id, query, workOf(identity, reply));
			return attach(reply, `report-${report.from.slice(0, 10)}`).send(reportCsv(report, serverVersion));
		},
	);

	app.get(
		"/api/reports/:id/comparison",
		route(
			"Compare a person's results with their earlier sessions",
			{ params, querystring: z.object({ person, detrend }) },
			z.object({ comparison: comparisonSchema }),
		),
		async ({ identity, params, query }, reply) => ({
			comparison: await reports.comparison(identity, params.id, query, workOf(identity, reply)),
		}),
	);

	app.get(
		"/api/reports/conditions",
		route(
			"Measure sensors in the phases that events mark",
			{ querystring: byCondition },
			conditionReportSchema,
		),
		({ identity, query }, reply) =>
			conditionReport(context, identity, query, readRange(query), workOf(identity, reply)),
	);

	app.get(
		"/api/reports/conditions/csv",
		route("Export the results by condition as CSV", { querystring: byCondition }, CSV),
		async ({ identity, query }, reply) => {
			const { rows } = await conditionReport(
				context,
				identity,
				query,
				readRange(query),
				workOf(identity, reply),
			);
			return attach(reply, "conditions").send(csvOf("sensor_id,sensor,phase_number,phase,from,to", rows));
		},
	);
}
