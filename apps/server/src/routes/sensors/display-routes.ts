import { LIMITS, SensoctoError, typeOfAttribute } from "@sensocto/protocol";
import {
	type ResponseBody,
	sensorAccessSchema,
	sensorHardwareSchema,
	sensorResponseSchema,
} from "@sensocto/protocol/schemas";
import type { Ref } from "@sensocto/supervision";
import { z } from "zod";
import type { Phones } from "../../domain/rooms/sharing/practice/phones.ts";
import type {
	DisplaySettingsChange,
	DisplaySettingsStore,
} from "../../domain/sensor-index/display-settings.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { Registry } from "../../domain/sensor-index/registry.ts";
import type { SensorHardware } from "../../domain/sensor-index/sensor-hardware.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import { macAddress, sensorAccess } from "../../domain/sensor-index/sensor-resources.ts";
import type { SensorsStateAgent } from "../../domain/sensors/listing/sensors-state-agent.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { isLimitedByStop } from "../../policy/admins.ts";
import { personOf } from "../../policy/identity.ts";
import { ALL_HISTORY, may, readableRanges } from "../../policy/may.ts";
import type { SignalScales } from "../../web/payloads/signal-scales.ts";
import { scalarType } from "./scalar-type.ts";
import { sensorParams } from "./sensor-routes.ts";

interface DisplayRoutesContext {
	readonly directory: Ref<SensorsStateAgent>;
	readonly givenNames: DisplaySettingsStore;
	readonly hardware: SensorHardware;
	readonly ownership: Ownership;
	readonly phones: Pick<Phones, "setVisibility">;
	readonly registry: Registry<SensorRecord>;
	readonly scales: Pick<SignalScales, "changeSensor">;
}

const attributeId = z.string().min(1).max(LIMITS.idBytes);
const name = z
	.string()
	.trim()
	.min(1)
	.max(LIMITS.nameLength)
	.nullable()
	.describe("Display name. null restores the name that the device reports.");
const color = z
	.string()
	.regex(/^#[\da-f]{6}$/i, "expected a colour such as #f97316")
	.nullable()
	.describe("Colour in charts, as #rrggbb. null restores the default.");
const bound = z.number().nullable();

const ofSensor = z
	.object({
		sensor_name: name,
		color,
		hidden: z.boolean().describe("Whether the sensor is hidden from lists."),
		mac_address: macAddress,
		visibility: sensorAccess.shape.visibility,
		public_history: z
			.literal("all")
			.describe(
				"Lets the visibility `public` also cover the times in which the sensor was private, paused or withdrawn.",
			),
	})
	.partial();

const ofAttribute = z
	.object({
		display_name: name,
		color,
		unit: z
			.string()
			.trim()
			.min(1)
			.max(32)
			.nullable()
			.describe("Display unit. Values are not converted. null restores the unit that the device reports."),
		type: scalarType
			.nullable()
			.describe(
				"Signal type, such as `ecg`, for a signal of single numbers. null restores the detected type.",
			),
		min: bound.describe("Lower limit of the chart axis."),
		max: bound.describe("Upper limit of the chart axis."),
	})
	.partial()
	.refine(({ max, min }) => typeof min !== "number" || typeof max !== "number" || min < max, {
		message: "min must be less than max",
	});

/** Registers the routes for a sensor's display settings and visibility. */
export async function displayRoutes(app: TypedApp, context: DisplayRoutesContext): Promise<void> {
	const { directory, givenNames, hardware, ownership, phones, registry, scales } = context;
	const tags = ["sensors"];

	const known = (sensorId: string, attributeId = ""): SensorRecord => {
		const record = registry.lookup(sensorId);
		if (record === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
		const attributes = directory.get().get(sensorId)?.attributes ?? [];
		if (attributeId !== "" && !attributes.some(({ attribute_id }) => attribute_id === attributeId))
			throw new SensoctoError("attribute_not_found", { attribute_id: attributeId });
		return record;
	};
	const give = async (record: SensorRecord, attributeId: string, change: DisplaySettingsChange) => {
		await givenNames.update(record.id, attributeId, change);
		givenNames.apply(record);
		directory.get().changed(record, "state");
	};

	app.patch(
		"/api/sensors/:id",
		{
			config: { permission: "sensor:change", audit: "change" },
			schema: {
				summary: "Change a sensor's display settings and visibility",
				tags,
				params: sensorParams,
				body: ofSensor,
				response: { 200: sensorResponseSchema },
			},
		},
		async ({ body: { color, hidden, mac_address, public_history, sensor_name, visibility }, params }) => {
			const record = known(params.id);
			if (visibility !== undefined) await phones.setVisibility(record.id, visibility);
			if (public_history !== undefined) await ownership.change(record.id, { publicGrants: "all history" });
			if (mac_address !== undefined) await hardware.setMacAddress(record.id, mac_address);
			await give(record, "", {
				...(sensor_name !== undefined && { name: sensor_name }),
				...(color !== undefined && { color }),
				...(hidden !== undefined && { isHidden: hidden }),
			});
			return { sensor: directory.get().show(record.id) };
		},
	);

	app.get(
		"/api/sensors/:id/access",
		{
			config: { permission: "sensor:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get a sensor's owner and visibility",
				tags,
				params: sensorParams,
				response: { 200: sensorAccessSchema },
			},
		},
		({ identity, params }): ResponseBody<typeof sensorAccessSchema> => {
			const sensor = ownership.resource(params.id);
			const isMine = sensor.owner !== null && sensor.owner === personOf(identity)?.id;
			const start = readableRanges(identity, sensor)[0]?.from ?? null;
			const isLimited = isLimitedByStop(identity, sensor);
			return {
				visibility: sensor.visibility,
				...(start !== ALL_HISTORY && { shared_from: start }),
				owner: sensor.owner === null ? "platform" : isMine ? "you" : "somebody",
				may_command: may(identity, "command", sensor),
				may_change: may(identity, "change", sensor) && !isLimited,
				...(isLimited && { needs_admin_access: true }),
			};
		},
	);

	app.get(
		"/api/sensors/:id/hardware",
		{
			// A MAC address can identify a person across rooms and servers, so viewers do not get it.
			config: { permission: "sensor:change", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get a sensor's MAC address and type",
				tags,
				params: sensorParams,
				response: { 200: sensorHardwareSchema },
			},
		},
		({ params }) => hardware.of(params.id),
	);

	app.patch(
		"/api/sensors/:id/attributes/:attribute",
		{
			config: { permission: "sensor:change", audit: "change a signal" },
			schema: {
				summary: "Change an attribute's display settings",
				tags,
				params: sensorParams.extend({ attribute: attributeId }),
				body: ofAttribute,
				response: { 200: sensorResponseSchema },
			},
		},
		async ({ body: { display_name, ...change }, params }) => {
			const record = known(params.id, params.attribute);
			const { attributes } = directory.get().show(record.id);
			const attribute = attributes.find(({ attribute_id }) => attribute_id === params.attribute)!;
			if (change.type && typeOfAttribute(attribute).shape !== "scalar")
				throw new SensoctoError("validation_failed", {
					received: "a type for a signal that is not a single number",
				});
			const settings = {
				...(Object.fromEntries(
					Object.entries(change).filter(([, value]) => value !== undefined),
				) as DisplaySettingsChange),
				...(display_name !== undefined && { name: display_name }),
			};
			const draft = { sensorId: record.id, labels: new Map([[params.attribute, settings]]) };
			await scales.changeSensor(draft, () => give(record, params.attribute, settings));
			return { sensor: directory.get().show(record.id) };
		},
	);
}
