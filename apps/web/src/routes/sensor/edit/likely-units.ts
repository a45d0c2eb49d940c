import { type AttributeSummary, typeOfAttribute } from "@sensocto/protocol";

/** The units in use for a quantity, most common first, by the catalogue's unit. */
const BY_UNIT: Readonly<Record<string, readonly string[]>> = {
	"°C": ["°C", "°F", "K"],
	"%": ["%", "ratio"],
	hPa: ["hPa", /* @wc-ignore */ "Pa", "kPa", "bar", "psi", "inHg"],
	m: ["m", "cm", "mm", "km", "in", "ft"],
	"m/s": ["m/s", "km/h", "mph", "kn"],
	"m/s²": ["m/s²", "g", "mg"],
	"rad/s": ["°/s", "rad/s"],
	µT: ["µT", "G"],
	"°": ["°", "rad"],
	ms: ["ms", "s"],
	s: ["s", "ms", "min", "h"],
	mV: ["mV", "µV", "V"],
	µV: ["µV", "mV", "V"],
	kcal: ["kcal", "kJ"],
	GB: ["GB", "MB", "B"],
};

/** The units for names without a type. */
const BY_NAME: readonly (readonly [name: RegExp, units: readonly string[] | undefined])[] = [
	[/batt/i, ["%", "V", "mV", "ratio"]],
	[/(?<!at)temp|dew_?p/i, BY_UNIT["°C"]],
	[/hum|moisture/i, BY_UNIT["%"]],
	[/press|baro/i, BY_UNIT.hPa],
	[/dist|depth|height|altitude/i, BY_UNIT.m],
	[/speed|gust/i, BY_UNIT["m/s"]],
	[/rain/i, ["mm", "in"]],
	[/weight|mass/i, ["kg", "g", "lb"]],
	[/volt|vcc|vbat/i, ["V", "mV"]],
	[/current/i, ["A", "mA"]],
	[/power/i, ["W", "kW", "mW"]],
	[/energy/i, ["kWh", /* @wc-ignore */ "Wh"]],
	[/co_?2/i, ["ppm"]],
	[/rssi/i, ["dBm"]],
];

/** Returns the units to offer for a signal that has none. They are only suggestions, which the owner may choose. */
export function likelyUnits(attribute: AttributeSummary): readonly string[] {
	const type = typeOfAttribute(attribute);
	if (attribute.unit || attribute.last_value === null || attribute.provenance === "derived") return [];
	if (type.shape === "structured" || type.fields[0]?.unit !== undefined) return [];
	if (type.unit !== null && type.type !== "battery") return BY_UNIT[type.unit] ?? [type.unit];
	return BY_NAME.find(([name]) => name.test(`${attribute.attribute_id} ${type.type}`))?.[1] ?? [];
}
