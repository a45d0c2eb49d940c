import { LIMITS, SensoctoError } from "@sensocto/protocol";
import { z } from "zod";
import type { ConnectionQuota } from "../../domain/quotas/connection-quota.ts";
import type { SensorIdResolver } from "../../domain/sensor-index/sensor-id-resolver.ts";
import { idList } from "../../infrastructure/id-list.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { beginStream } from "../../web/http/streaming-response.ts";
import { STREAM_FORMATS, ValueStream, type ValueStreamContext } from "../../web/live-values/value-stream.ts";

/** Maximum number of sensors per stream. */
const MAX_SENSORS = 500;

interface StreamRoutesContext extends ValueStreamContext {
	readonly idResolver: Pick<SensorIdResolver, "resolveVisible">;
	/** The open streams. */
	readonly streams: Set<ValueStream>;
	/** Maximum number of streams and sockets together. */
	readonly maxConnections: number;
	readonly quota: ConnectionQuota;
	/** Returns the number of open sockets. */
	sockets(): number;
}

const querystring = z.object({
	sensors: idList(MAX_SENSORS).describe("Sensor ids, comma separated or as a repeated parameter."),
	attributes: idList(LIMITS.attributesPerSensor).optional().describe("Attribute ids. Default: all."),
	format: z
		.enum(["ndjson", "sse"])
		.optional()
		.describe("Default: `sse` if the `Accept` header contains `text/event-stream`, otherwise `ndjson`."),
	duration_s: z.coerce
		.number()
		.positive()
		.max(86_400)
		.optional()
		.describe("Ends the stream after this many seconds. Default: no end."),
});

const samples = {
	description:
		"One JSON object per sample, with `sensor_id`, `attribute_id`, `timestamp`, `value` and `unit`.",
	content: Object.fromEntries(
		Object.values(STREAM_FORMATS).map(({ contentType }) => [contentType, { schema: z.string() }]),
	),
};

/** Registers the route that streams live values. */
export function streamRoutes(app: TypedApp, context: StreamRoutesContext): void {
	const { maxConnections: limit, idResolver, streams } = context;
	app.addHook("preClose", async () => {
		for (const stream of streams) stream.end(new SensoctoError("server_shutdown"));
	});
	app.get(
		"/api/stream",
		{
			exposeHeadRoute: false,
			config: { permission: "platform:see", audit: { inHandler: "read history" } },
			schema: {
				summary: "Stream live values",
				description:
					"Sends the last value of each attribute, and then every new sample. See [the manual](/help/live-values).",
				tags: ["sensors"],
				querystring,
				response: { 200: samples },
			},
		},
		async ({ headers, identity, query, raw }, reply) => {
			const { attributes = [], duration_s: seconds, sensors } = query;
			if (sensors.length === 0) throw new SensoctoError("validation_failed", { received: "no sensors" });
			if (sensors.length * attributes.length > LIMITS.subscriptionsPerViewer)
				throw new SensoctoError("too_many_subscriptions");
			for (const id of sensors) idResolver.resolveVisible(identity, id);
			if (streams.size + context.sockets() >= limit)
				throw new SensoctoError("too_many_connections", { limit });
			if (raw.socket.destroyed) return reply.hijack();
			// A pipelined response has no socket yet, and would never report that the client has left.
			if (reply.raw.socket === null)
				throw new SensoctoError("bad_request", { received: "a pipelined request for a stream" });
			const slot = context.quota.open(limit);
			reply.raw.on("close", slot.release);
			const overQuota = slot.assign(identity);
			if (overQuota !== null) throw overQuota;
			const acceptsEvents = headers.accept?.includes(STREAM_FORMATS.sse.contentType);
			const format = STREAM_FORMATS[query.format ?? (acceptsEvents ? "sse" : "ndjson")];
			const selectors = sensors.flatMap((sensorId) =>
				attributes.length === 0 ? { sensorId } : attributes.map((attributeId) => ({ sensorId, attributeId })),
			);
			const request = { identity, selectors, format, durationMs: seconds && seconds * 1_000 };
			const stream = new ValueStream(context, request, reply.raw, () =>
				beginStream(reply, format.contentType),
			);
			streams.add(stream);
			reply.raw.on("close", () => streams.delete(stream));
			return reply;
		},
	);
}
