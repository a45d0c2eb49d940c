import {
	CLOCK_NAMES,
	HISTORY_GAP_REASONS,
	LIMITS,
	SensoctoError,
	type SensorSummary,
} from "@sensocto/protocol";
import {
	extentSchema,
	historySchema,
	sensorResponseSchema,
	sensorSummarySchema,
} from "@sensocto/protocol/schemas";
import type { Ref } from "@sensocto/supervision";
import { z } from "zod";
import { onlyChanges } from "../../domain/reading/only-changes.ts";
import { withStateStart } from "../../domain/reading/state-start.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { SensorAudience } from "../../domain/sensor-index/sensor-audience.ts";
import type { SensorsStateAgent } from "../../domain/sensors/listing/sensors-state-agent.ts";
import { type SerialisedList, SharedList } from "../../domain/sensors/listing/shared-list.ts";
import { shownTo, withOnlyPast } from "../../domain/sensors/listing/summarise.ts";
import { defaultRange } from "../../domain/sensors/recall/default-range.ts";
import { findStoredSensor } from "../../domain/sensors/recall/find-stored-sensor.ts";
import type { OlderSensors } from "../../domain/sensors/recall/older-sensors.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { may, readableRanges } from "../../policy/may.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import type { SensorStore } from "../../storage/history/sensor-store.ts";
import { filterParameter } from "../history/filter-parameters.ts";
import { instant } from "../history/instant.ts";
import { checkRange, deviceClock, sharedOnly } from "../history/requested-range.ts";
import { workOf } from "../request-work.ts";
import { type HistoryAccessContext, requestedSignal } from "./history-access.ts";

interface SensorRoutesContext extends HistoryAccessContext {
	/** Stored sensors, for finding those that were evicted from the registry. */
	readonly sensorStore: Pick<SensorStore, "find">;
	readonly older: OlderSensors;
	readonly directory: Ref<SensorsStateAgent>;
	readonly audience: Pick<SensorAudience, "visibleTo">;
	readonly ownership: Pick<Ownership, "ids" | "resource">;
	readonly audit: Pick<AuditLog, "recordAdminAccess">;
	/** Returns the offsets between a sensor's sample times and server time during the last hour, in ms. */
	readonly clockOffsets: (sensorId: string) => readonly number[];
}

const OLDER_URL = "/api/older-sensors";
const OLDER_PER_PAGE = 100;

const DEFAULT_POINTS = 1_000;

/** Lists of at least this size are compressed if the client accepts gzip. */
const COMPRESSED_FROM_BYTES = 16_384;

/** Parameters of a route about one sensor. */
export const sensorParams = z.object({
	id: z.string().min(1).max(LIMITS.idBytes).describe("The sensor's id (`sensor_id`)."),
});

/** Parameters of a route about one signal. */
export const historyParams = sensorParams.extend({
	attribute: z
		.string()
		.min(1)
		.max(LIMITS.nameLength)
		.describe("Attribute id, or the name its device gave it."),
});

export const flag = z.stringbool({ truthy: ["true"], falsy: ["false"], case: "sensitive" }).optional();

const historyQuery = z.object({
	from: instant
		.optional()
		.describe("Start of the range, as ISO 8601 or ms since 1970. Default: one hour before `to`."),
	to: instant.optional().describe("End of the range. Default: now."),
	clock: deviceClock,
	max_points: z.coerce
		.number()
		.int()
		.min(2)
		.max(LIMITS.historyPoints)
		.default(DEFAULT_POINTS)
		.describe("A range with more samples is downsampled to the minimum and maximum of equal intervals."),
	extremes: flag.describe("With `true`, a downsampled vector keeps the minimum and maximum of each field."),
	neighbours: flag.describe("With `true`, the points include the nearest sample before and after the range."),
	changes: flag.describe(
		"With `true`, the points are only the samples at which the value changes, if they fit.",
	),
	since: flag.describe("With `true`, a response that is not downsampled has `since`."),
	outages: flag.describe("With `true`, the response has `outages`."),
	filter: filterParameter,
	shared_only: sharedOnly,
});

const statedClock = { clock: z.enum(CLOCK_NAMES).describe("The clock of the times.") };

const HISTORY_TEXT =
	"The response is columnar. Sample i was taken at t0 + dt[i] (ms). Its values are in v, in the order of fields. gaps lists " +
	"the time ranges {from, to, reason?} that have no samples for more than three expected intervals. The reason, if known, is one of: " +
	`${HISTORY_GAP_REASONS.join("; ")}.`;

/** Registers the routes for reading sensors and their history. */
export async function sensorRoutes(app: TypedApp, context: SensorRoutesContext): Promise<void> {
	/** Pending lists by `VisibleSensors.key`. Callers that see the same sensors share one. */
	const lists = new Map<string, SharedList>();
	const listFor = async (who: Identity): Promise<SerialisedList> => {
		const visibleSensors = context.audience.visibleTo(who);
		const key = visibleSensors?.key ?? "";
		const list =
			lists.get(key) ?? new SharedList("sensors", () => context.directory.get().all(visibleSensors));
		lists.set(key, list);
		try {
			return await list.get();
		} finally {
			visibleSensors?.close();
			if (lists.get(key) === list && !list.isAwaited) lists.delete(key);
		}
	};

	const findSensor = async (id: string): Promise<SensorSummary | undefined> =>
		context.directory.get().get(id) ?? (await findStoredSensor(context.sensorStore, id));

	// The list is serialised once for all waiting callers.
	app.get<{ Reply: Buffer }>(
		"/api/sensors",
		{
			config: { permission: "platform:see", audit: { inHandler: "read history" }, listsSensors: true },
			schema: {
				summary: "List all sensors",
				tags: ["sensors"],
				querystring: z.object({ shared_only: sharedOnly }),
				response: {
					200: z.object({
						sensors: z.array(sensorSummarySchema),
						omitted: z
							.int()
							.optional()
							.describe("Number of older offline sensors that are not in this list, if there are any."),
						next: z.string().optional().describe("The URL that lists the omitted sensors."),
					}),
				},
			},
		},
		async ({ headers, identity }, reply) => {
			// The list has every sensor's latest values.
			if (identity.ignoresStops)
				for (const id of context.ownership.ids())
					context.audit.recordAdminAccess(identity, context.ownership.resource(id));
			const omitted = await context.older.count(identity);
			const listed = await listFor(identity);
			const written = omitted === 0 ? listed : listed.with({ omitted, next: OLDER_URL });
			reply.type("application/json; charset=utf-8").header("vary", "accept-encoding");
			const accepted = headers["accept-encoding"] ?? "";
			if (written.json.length < COMPRESSED_FROM_BYTES || !accepted.includes("gzip")) return written.json;
			reply.header("content-encoding", "gzip");
			return written.compressed();
		},
	);

	app.get(
		OLDER_URL,
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List the offline sensors that the list of all sensors omits",
				tags: ["sensors"],
				querystring: z.object({
					q: z.string().max(200).optional().describe("Part of the name or id."),
					after: z.string().max(1_000).optional().describe("The last id of the previous page."),
				}),
				response: {
					200: z.object({
						sensors: z.array(z.object({ sensor_id: z.string(), sensor_name: z.string() })),
						total: z.int().describe("Number of matching sensors on all pages."),
						next: z.string().nullable().describe("URL of the next page."),
					}),
				},
			},
		},
		async ({ identity, query }) => {
			const found = await context.older.page(identity, { ...query, limit: OLDER_PER_PAGE + 1 });
			const sensors = found.sensors.slice(0, OLDER_PER_PAGE);
			const following = new URLSearchParams({ q: query.q ?? "", after: sensors.at(-1)?.sensor_id ?? "" });
			const next = found.sensors.length > OLDER_PER_PAGE ? `${OLDER_URL}?${following}` : null;
			return { sensors, total: found.total, next };
		},
	);

	app.get(
		"/api/sensors/:id",
		{
			config: { permission: "sensor:see", audit: { inHandler: "read history" } },
			schema: {
				summary: "Get a sensor",
				tags: ["sensors"],
				params: sensorParams,
				querystring: z.object({ shared_only: sharedOnly }),
				response: { 200: sensorResponseSchema },
			},
		},
		async (request) => {
			const { id } = request.params;
			const sensor = await findSensor(id);
			if (sensor === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: id });
			const resource = context.ownership.resource(id);
			return { sensor: shownTo(request.identity, sensor, resource) };
		},
	);

	app.get(
		"/api/sensors/:id/past",
		{
			config: { permission: "sensor:see past", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get a sensor's name and stored signals, also while its sharing is paused",
				description:
					"The response has no live state and no values. `last_seen_at` is the end of the times that the caller may read, or null.",
				tags: ["sensors"],
				params: sensorParams,
				querystring: z.object({ shared_only: sharedOnly }),
				response: { 200: sensorResponseSchema },
			},
		},
		async ({ identity, params: { id } }) => {
			const summary = await findSensor(id);
			if (summary === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: id });
			const until = readableRanges(identity, context.ownership.resource(id)).at(-1)?.to;
			const opened =
				until === undefined
					? undefined
					: await context.opener.openForCopy(identity, id).catch(unlessUnshared);
			const attributeIds = opened?.signals.map(({ attributeId }) => attributeId) ?? [];
			return { sensor: withOnlyPast(summary, attributeIds, Number.isFinite(until) ? until! : null) };
		},
	);

	app.get(
		"/api/sensors/:id/extent",
		{
			config: { permission: "sensor:see past", audit: { inHandler: "read history" } },
			schema: {
				summary: "Get the times of a sensor's first and last sample",
				description: "Uses only the stored samples that the caller may read.",
				tags: ["sensors"],
				params: sensorParams,
				querystring: z.object({ clock: deviceClock, shared_only: sharedOnly }),
				response: { 200: extentSchema.extend(statedClock) },
			},
		},
		async ({ identity, params: { id }, query }, reply) => {
			const summary = await findSensor(id);
			if (summary === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: id });
			const extent = await context.opener.extent(identity, id, {
				clock: query.clock,
				work: workOf(identity, reply),
			});
			const sensor = context.ownership.resource(id);
			const clock = sensor.formulaOf === undefined ? query.clock : "server";
			if (clock === "server") return { extent, clock, clock_offset_ms: 0 };
			return {
				extent,
				clock,
				clock_offset_ms: may(identity, "see", sensor) ? summary.clock_offset_ms : null,
			};
		},
	);

	app.get(
		"/api/sensors/:id/attributes/:attribute/history",
		{
			config: { permission: "sensor:see past", audit: { inHandler: "read history" } },
			schema: {
				summary: "Get an attribute's history",
				description: HISTORY_TEXT,
				tags: ["sensors"],
				params: historyParams,
				querystring: historyQuery,
				response: { 200: historySchema.extend(statedClock) },
			},
		},
		async (request, reply) => {
			const { id } = request.params;
			const {
				changes,
				clock,
				extremes,
				max_points: maxPoints,
				neighbours = false,
				outages = false,
				since,
				...range
			} = request.query;
			const { from, to } = defaultRange(
				range,
				context.now(),
				clock === "server" ? [] : context.clockOffsets(id),
			);
			checkRange(from, to);
			const signal = await requestedSignal(context, request, workOf(request.identity, reply));
			const points = { maxPoints, keepsExtremes: extremes, acceptsFallback: true };
			const overview = await signal.overview({ from, to }, points);
			const inside = changes ? await onlyChanges(signal, overview, maxPoints) : overview;
			const around = await signal.neighbours(inside, { maxPoints, neighbours, outages });
			const answer = since ? await withStateStart(signal, around) : around;
			const start = signal.readable[0]?.from ?? null;
			return {
				...answer,
				clock: signal.clock,
				...((start === null || start > from) && { shared_from: start }),
			};
		},
	);
}

/** A sensor that sent nothing while it was shared has a shared period on the server's clock, but none on its own. */
function unlessUnshared(error: unknown): undefined {
	if (!(error instanceof SensoctoError && error.code === "history_not_shared")) throw error;
}
