import { ATTRIBUTE_ID, LIMITS, readMacAddress } from "@sensocto/protocol";
import { z } from "zod";
import { type AdminResources, creation } from "../../resource.ts";
import type { Ownership } from "./ownership.ts";
import type { SensorHardware } from "./sensor-hardware.ts";

/** A sensor's owner and visibility. */
export const sensorAccess = z.object({
	owner_id: z.uuid().nullable(),
	visibility: z
		.enum(["private", "room", "public"])
		.describe(
			"Who can see the sensor besides its owner: no one (`private`), members of its rooms (`room`) or everyone (`public`).",
		),
});

/** A sensor's MAC address, which is converted to the form with capitals and colons. */
export const macAddress = z
	.string()
	.max(64)
	.overwrite((text) => readMacAddress(text) ?? text)
	.refine((text) => readMacAddress(text) !== undefined, "expected a MAC address such as A4:C1:38:0B:5E:ED")
	.nullable()
	.describe("Hardware address. It applies until the device reports a new one.");

const name = z.string().trim().min(1).max(LIMITS.nameLength);

const attributeId = z.string().regex(ATTRIBUTE_ID, "expected a signal ID such as heartrate");

const attributeDefaults = z
	.strictObject({
		attribute_id: attributeId,
		display_name: name.nullable().default(null),
		unit: z.string().trim().min(1).max(LIMITS.unitLength).nullable().default(null),
		min: z.number().nullable().default(null),
		max: z.number().nullable().default(null),
	})
	.refine(({ max, min }) => min === null || max === null || min < max, "min must be less than max");

const hasUniqueIds = (all: readonly { attribute_id: string }[]): boolean =>
	new Set(all.map(({ attribute_id }) => attribute_id)).size === all.length;

const sensorType = z
	.object({
		title: name.nullable(),
		allowed_attributes: z.array(attributeId).max(LIMITS.attributesPerSensor),
		attributes: z
			.array(attributeDefaults)
			.max(LIMITS.attributesPerSensor)
			.refine(hasUniqueIds, "expected each signal ID only once"),
	})
	.partial();

/** Returns the admin resources for sensors and their signals. */
export function sensorResources(ownership: Ownership, hardware: SensorHardware): AdminResources {
	return {
		sensors: {
			title: "Sensors",
			about: "Sources of measurements",
			label: "name",
			audited: "external_id",
			edit: sensorAccess.extend({ mac_address: macAddress }).partial(),
			change: async ({ external_id }, { mac_address, owner_id, visibility }) => {
				if (owner_id !== undefined || visibility !== undefined)
					await ownership.change(external_id, {
						...(owner_id !== undefined && { owner: owner_id }),
						...(visibility !== undefined && { visibility }),
					});
				if (mac_address !== undefined) await hardware.setMacAddress(external_id, mac_address);
			},
		},
		sensor_attributes: { title: "Signals", about: "Signals that sensors measure", label: "attribute_id" },
		sensor_types: {
			title: "Sensor types",
			about: "Categories of sensors",
			label: "name",
			namedIn: [{ table: "sensors", column: "sensor_type" }],
			create: creation(z.object({ name, ...sensorType.shape }), async (type) => ({
				id: await hardware.defineType(type),
			})),
			edit: sensorType,
			change: (type, change) => hardware.changeType({ ...change, name: type.name }),
			canRemove: true,
			remove: (type) => hardware.removeType(type.name),
		},
		given_names: {
			title: "Display settings",
			about: "Custom names, colours and units of sensors and signals",
			label: "name",
		},
	};
}
