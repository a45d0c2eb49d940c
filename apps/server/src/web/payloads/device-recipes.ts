import { LIMITS, SensoctoError } from "@sensocto/protocol";
import { type DeviceRecipe, recipeSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import { shownUnit, storedUnit } from "../../domain/thresholds/signal-level.ts";
import { isStorable, unstorableText } from "../../infrastructure/database/storable-json.ts";
import type { BoardSwitches } from "./board-switches.ts";
import type { SenderRecipesContext } from "./sender-recipes.ts";

const requestSchema = recipeSchema
	.pick({ columns: true })
	.extend({ sent_until: z.record(z.string(), z.number().min(0).max(Date.UTC(9999, 0))).optional() });

/**
 * Returns the handler of the `recipe` event, which a device sends if it reads a board's lines itself. The device may feed
 * the sensor, so it can add columns, as a message does, but change none. It receives only the columns that it needs.
 */
export function recipeExchange(
	recipes: SenderRecipesContext["recipes"],
	boards: Pick<BoardSwitches, "requested">,
) {
	return (record: SensorRecord, payload: unknown): DeviceRecipe | SensoctoError => {
		const request = requestSchema.safeParse(payload);
		const added = request.data?.columns ?? {};
		if (!request.success || Object.keys(added).length > LIMITS.attributesPerSensor)
			return new SensoctoError("invalid_payload", { received: "columns that a recipe cannot have" });
		if (!isStorable(JSON.stringify(added))) return unstorableText();
		boards.requested(record, request.data.sent_until);
		const before = recipes.get(record.id);
		const hasNew = Object.keys(added).some((field) => !Object.hasOwn(before?.columns ?? {}, field));
		if (hasNew) recipes.extend(record.id, { version: 1, ...before, columns: added });
		const { columns = {}, time } = recipes.get(record.id) ?? {};
		const own = Object.entries(columns).filter(
			([field, { pattern }]) => pattern !== undefined || Object.hasOwn(added, field),
		);
		return {
			sensor_id: record.id,
			recipe: { version: 1, ...(time && { time }), columns: Object.fromEntries(own) },
			units: unitsOf(record),
			connections: record.devices.size,
		};
	};
}

function unitsOf(record: SensorRecord): DeviceRecipe["units"] {
	const live = Array.from(record.store?.values() ?? [], ({ id }) => id);
	const past = record.lastSummary?.attributes.map(({ attribute_id }) => attribute_id) ?? [];
	return Object.fromEntries(
		[...past, ...live].map((id) => [id, { stored: storedUnit(record, id), shown: shownUnit(record, id) }]),
	);
}
