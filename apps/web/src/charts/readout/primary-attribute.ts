import {
	type AttributeSummary,
	type AttributeType,
	convertUnit,
	isRecord,
	type SensorSummary,
	typeOfAttribute,
} from "@sensocto/protocol";
import { readableName } from "../../text/readable-name.ts";
import { inLine, word } from "../../text/word.ts";

export { primaryAttribute } from "@sensocto/protocol";

/** Maps a signal's type to the type of the value shown next to it. */
const SECONDARY_TYPES: Readonly<Record<string, string>> = {
	ecg: "heartrate",
	ppg: "heartrate",
	hrv: "heartrate",
	respiration: "breathing_rate",
};

/**
 * Returns the attribute shown next to a signal, such as the heart rate of an ECG or the breathing rate. Prefers one
 * that is derived from that signal. For a heart rate, returns another heart rate of the same sensor.
 */
export function secondaryAttribute(
	sensor: SensorSummary,
	principal: AttributeSummary,
): AttributeSummary | undefined {
	const { type } = catalogued(principal);
	if (type === "heartrate")
		return heartRates([sensor]).find(({ attribute }) => attribute.attribute_id !== principal.attribute_id)
			?.attribute;
	const secondaryType = SECONDARY_TYPES[type];
	const candidates = sensor.attributes.filter((attribute) => catalogued(attribute).type === secondaryType);
	return candidates.find((one) => one.derived_from === principal.attribute_id) ?? candidates[0];
}

/** An attribute and the sensor it belongs to. */
export interface Source {
	readonly sensor: SensorSummary;
	readonly attribute: AttributeSummary;
}

/**
 * Returns all heart rates of one person's sensors, best source first: derived from an ECG, then measured by the device,
 * then any other. Offline sensors come last.
 */
export function heartRates(sensors: readonly SensorSummary[]): Source[] {
	const rank = ({ attribute: { derived_from }, sensor: { attributes, status } }: Source): number => {
		const origin = attributes.find(({ attribute_id }) => attribute_id === derived_from);
		const isFromBeats = origin !== undefined && catalogued(origin).type === "ecg";
		return (isFromBeats ? 0 : derived_from === null ? 1 : 2) + (status === "offline" ? 3 : 0);
	};
	return sensors
		.flatMap((sensor) => sensor.attributes.map((attribute) => ({ sensor, attribute })))
		.filter(({ attribute }) => catalogued(attribute).type === "heartrate")
		.sort((a, b) => rank(a) - rank(b));
}

/** Returns the battery level in percent, or undefined if the sensor reports none, or its unit is unknown. */
export function batteryLevel(sensor: SensorSummary): number | undefined {
	const battery = sensor.attributes.find((attribute) => catalogued(attribute).type === "battery");
	const payload = battery?.last_value?.payload;
	const level = isRecord(payload) ? payload.level : payload;
	return typeof level === "number" ? convertUnit(level, battery?.unit ?? "", "%") : undefined;
}

/** Returns the catalogue entry of an attribute. */
export function catalogued(attribute: AttributeSummary): AttributeType {
	return typeOfAttribute(attribute);
}

/** Generic types that do not identify the measured quantity. Their label comes from the attribute id. */
const GENERIC_TYPES: readonly string[] = ["numeric", "other_number", "structured"];

/** Types that devices record at several places. The attribute id names the electrode, such as Cz. */
const ELECTRODE_TYPES: readonly string[] = ["eeg", "emg", "eog"];

/** Returns an attribute's display name, capitalized for use mid-sentence: "ECG", "heart rate". */
export function attributeLabel(attribute: AttributeSummary): string {
	const { display_name, provenance } = attribute;
	// User-defined names are shown as they are. Derived attributes are named by the server, so their names are translated.
	if (display_name !== null && display_name !== "")
		return provenance === "derived" ? word(display_name) : display_name;
	const type = catalogued(attribute);
	const id = attribute.attribute_id;
	if (ELECTRODE_TYPES.includes(type.type) && ![type.type, "value"].includes(id.toLowerCase()))
		return id.replaceAll("_", " ");
	return GENERIC_TYPES.includes(type.type) ? readableName(id) : inLine(type.title);
}

/** Returns the labels of a list of choices, by attribute id. Equal labels, as of the leads of an ECG, include the id. */
export function distinctLabels(attributes: readonly AttributeSummary[]): Map<string, string> {
	const byLabel = Map.groupBy(attributes, attributeLabel);
	return new Map(
		attributes.map((attribute) => {
			const [id, label] = [attribute.attribute_id, attributeLabel(attribute)];
			return [id, byLabel.get(label)!.length > 1 ? `${label} (${id})` : label];
		}),
	);
}
