import { isNumeric, type KnownAttributes, Readings, readDate } from "@sensocto/formats/messages";
import { readAttributeName, typeOfAttribute } from "@sensocto/protocol";

/** The arrival time of messages in tests, in ms. */
export const NOW = 1_800_000_000_000;

/** Returns an empty message for a server that has these attributes, given as `"sensor name": [type, last value]`. */
export function emptyMessage(
	attributes: Record<string, readonly [type: string, last?: unknown]> = {},
): Readings {
	const known: KnownAttributes = (sensorId, name) => {
		const [attribute_type, payload] = attributes[`${sensorId} ${name}`] ?? [];
		if (attribute_type === undefined) return undefined;
		const type = typeOfAttribute({ attribute_id: name, attribute_type });
		return { type, unit: type.unit, last: { payload, timestamp: NOW - 1_000 } };
	};
	return new Readings(NOW, known);
}

/** Lists a message's values as `sensor signal=value unit @seconds`, with dates relative to {@link NOW}. */
export function listValues({ sensors }: Readings): string[] {
	return sensors.flatMap(({ columns, id, readings }) =>
		readings.map(({ name, time, value }) => {
			const unit = columns.declared(name)?.unit;
			const labelled = unit && (value === null || isNumeric(value)) ? { value, unit } : value;
			const text = JSON.stringify(labelled)?.replace(/^\{"value":([^,]*),"unit":"(.*)"\}$/, "$1 $2");
			const date = readDate(time, NOW);
			const at =
				time === undefined ? "" : date === undefined ? ` @uptime ${time}` : ` @${(date - NOW) / 1_000}`;
			return `${id} ${readAttributeName(name)?.id}=${text}${at}`;
		}),
	);
}
