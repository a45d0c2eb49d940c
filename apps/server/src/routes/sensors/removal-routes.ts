import { randomUUID } from "node:crypto";
import { LIMITS, SensoctoError } from "@sensocto/protocol";
import { removalSchema, sensorResponseSchema } from "@sensocto/protocol/schemas";
import type { Ref } from "@sensocto/supervision";
import type { FastifyRequest } from "fastify";
import { z } from "zod";
import type { EditClock } from "../../domain/reading/clock/edit-clock.ts";
import type { SignalOpener } from "../../domain/reading/signal-opener.ts";
import type { SampleRepairs } from "../../domain/repairs/sample-repairs.ts";
import type { Phones } from "../../domain/rooms/sharing/practice/phones.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import type { SensorsStateAgent } from "../../domain/sensors/listing/sensors-state-agent.ts";
import type { SensorRemovals } from "../../domain/sensors/removal/sensor-removals.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import { FOR_EVER } from "../../storage/history/removal/affected-series.ts";
import type { Removal } from "../../storage/history/removal/removals.ts";
import { instant } from "../history/instant.ts";
import { checkRange, deviceClock } from "../history/requested-range.ts";
import { sensorParams } from "./sensor-routes.ts";

interface RemovalRoutesContext {
	readonly directory: Ref<SensorsStateAgent>;
	readonly opener: Pick<SignalOpener, "editClock">;
	readonly ownership: Ownership;
	readonly phones: Pick<Phones, "copiesOf" | "othersOf">;
	readonly repairs: Pick<SampleRepairs, "restore">;
	readonly sensorRemovals: SensorRemovals;
}

const tags = ["sensors"];

/** The query of a route whose times are those of an edit. */
export const clockQuery = z.object({ clock: deviceClock });

const range = clockQuery.extend({
	attribute: z.string().min(1).max(LIMITS.idBytes).optional(),
	from: instant.optional(),
	to: instant.optional(),
});

const RANGE_TEXT =
	"Without `attribute`, deletes samples of all attributes. Without `from` and `to`, deletes the entire history. Deleted samples " +
	"can no longer be read. A disconnected sensor with no remaining samples is removed from lists.";

const reach = z.object({
	deleted_sensors: z
		.array(z.string())
		.describe("The sensors from which data was deleted. Deleting a phone's uploads also deletes its stream."),
	remaining_sensors: z
		.array(z.string())
		.describe("The phone's other sensors, which keep their data. Deleting its stream leaves its uploads."),
});

const undoUntil = removalSchema.pick({ undo_until: true }).extend(reach.shape);

type Outcome = z.infer<typeof reach> & { readonly removal: Removal };

/** Registers the routes for deleting and restoring samples and sensors. */
export async function removalRoutes(app: TypedApp, context: RemovalRoutesContext): Promise<void> {
	const { directory, opener, ownership, phones, repairs, sensorRemovals } = context;
	const outcomeOf = async (removal: Removal, deleted: string[]): Promise<Outcome> => {
		const remaining: string[] = [];
		for (const id of phones.othersOf(removal.sensorId))
			if (!deleted.includes(id) && (await sensorRemovals.lookUp(id)) !== undefined) remaining.push(id);
		return { removal, deleted_sensors: deleted, remaining_sensors: remaining };
	};
	/** Also deletes from the copies of a phone's uploads. They come first, so that a request that has failed can be repeated. */
	const removeEverywhere = async (
		id: string,
		remove: (record: SensorRecord) => Promise<Removal>,
	): Promise<Outcome> => {
		const record = await sensorRemovals.find(id);
		const deleted = [id];
		for (const copyId of phones.copiesOf(id)) {
			const copy = await sensorRemovals.lookUp(copyId);
			await copy?.remote?.takeOver();
			if (copy === undefined) continue;
			await remove(copy);
			deleted.push(copyId);
		}
		return outcomeOf(await remove(record), deleted);
	};
	const removeSamples = async ({ identity, params, query }: FastifyRequest): Promise<Outcome> => {
		const { id } = params as z.infer<typeof sensorParams>;
		const { attribute, clock, from, to } = query as z.infer<typeof range>;
		await sensorRemovals.find(id);
		const attributes = directory.get().get(id)?.attributes ?? [];
		if (attribute !== undefined && !attributes.some(({ attribute_id }) => attribute_id === attribute))
			throw new SensoctoError("attribute_not_found", { attribute_id: attribute });
		if (from !== undefined && to !== undefined) checkRange(from, to);
		return removeEverywhere(id, async (record) => {
			const editClock = await opener.editClock(record.id, clock);
			const ranges = await editClock.toDeviceRanges({ fromMs: from ?? 0, toMs: to ?? FOR_EVER });
			const deletionId = ranges.length > 1 ? randomUUID() : undefined;
			let removal!: Removal;
			for (const times of ranges) {
				const limits = { ...times, attributeId: attribute ?? null, deletionId };
				removal = await sensorRemovals.removeSamples(record, accountOf(identity), limits);
			}
			return removal;
		});
	};

	app.delete(
		"/api/sensors/:id/samples",
		{
			config: { permission: "sensor:change", audit: "remove samples" },
			schema: {
				summary: "Delete samples and return the removal",
				description: RANGE_TEXT,
				tags,
				params: sensorParams,
				querystring: range,
				response: { 200: reach.extend({ removal: removalSchema }) },
			},
		},
		async (request) => {
			const outcome = await removeSamples(request);
			const clock = await opener.editClock(request.params.id, request.query.clock);
			return { ...outcome, removal: view(outcome.removal, clock) };
		},
	);

	app.delete(
		"/api/sensors/:id/data",
		{
			config: { permission: "sensor:change", audit: "remove samples" },
			schema: {
				summary: "Delete samples (restorable for ten minutes)",
				description: RANGE_TEXT,
				tags,
				params: sensorParams,
				querystring: range,
				response: { 200: undoUntil },
			},
		},
		async (request) => briefView(await removeSamples(request)),
	);

	app.delete(
		"/api/sensors/:id",
		{
			config: { permission: "sensor:change", audit: "remove" },
			schema: {
				summary: "Delete a sensor and its history (restorable for ten minutes)",
				description: "If the device keeps sending, the sensor is recreated without its history.",
				tags,
				params: sensorParams,
				response: { 200: undoUntil },
			},
		},
		async ({ identity, params: { id } }) => {
			// A program may delete a phone's sensors one by one.
			const isGoneWithCopy =
				phones.othersOf(id).length > 0 && (await sensorRemovals.lookUp(id)) === undefined;
			const [earlier] = isGoneWithCopy ? await sensorRemovals.restorable(id) : [];
			if (earlier !== undefined) return briefView(await outcomeOf(earlier, [id]));
			return briefView(
				await removeEverywhere(id, (record) => sensorRemovals.removeSensor(record, accountOf(identity))),
			);
		},
	);

	app.post(
		"/api/sensors/:id/restore",
		{
			config: { permission: "sensor:change", audit: "put back" },
			schema: {
				summary: "Restore a sensor, or its samples deleted in the last ten minutes",
				description: "A deleted sensor returns as it was before its deletion, with its earlier edits.",
				tags,
				params: sensorParams,
				response: { 200: sensorResponseSchema },
			},
		},
		async ({ params }) => {
			await repairs.restore(params.id);
			return { sensor: directory.get().show(params.id) };
		},
	);

	app.get(
		"/api/sensors/:id/removals",
		{
			config: { permission: "sensor:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List deleted samples that can be restored",
				tags,
				params: sensorParams,
				querystring: clockQuery,
				response: { 200: z.object({ removals: z.array(removalSchema) }) },
			},
		},
		async ({ identity, params, query }) => {
			if (!may(identity, "change", ownership.resource(params.id))) return { removals: [] };
			const clock = await opener.editClock(params.id, query.clock);
			return { removals: (await sensorRemovals.restorable(params.id)).map((each) => view(each, clock)) };
		},
	);
}

/** Returns the id of the caller's account, if there is one. */
export const accountOf = (who: Identity): string | null => (who.kind === "user" ? who.id : null);

const untilOf = ({ purgeAt }: Removal) => ({ undo_until: new Date(purgeAt).toISOString() });

const briefView = ({ removal, ...sensors }: Outcome) => ({ ...untilOf(removal), ...sensors });

/** Returns a range of device time as dates on the clock of a request. */
export function datesOf(from: number, to: number, clock: EditClock): { from: string; to: string } {
	const range = clock.fromDevice({ from, to });
	return { from: new Date(range.from).toISOString(), to: new Date(range.to).toISOString() };
}

/** Returns a removal in the form of the API. */
export const view = (removal: Removal, clock: EditClock) => ({
	id: removal.id,
	attribute_id: removal.attributeId,
	...datesOf(removal.fromMs, removal.toMs, clock),
	...untilOf(removal),
});
