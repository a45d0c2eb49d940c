import { convertUnit } from "@sensocto/protocol";

// The shared table lacks these units, because a new entry there would change how released devices are read.

/** A unit as a multiple of another one. */
type Multiple = readonly [factor: number, unit: string];

const MULTIPLES = new Map<string, Multiple>([
	["in", [25.4, "mm"]],
	["inch", [25.4, "mm"]],
	["inches", [25.4, "mm"]],
	["yd", [3, "ft"]],
	["nmi", [1_852, "m"]],
	["µm", [1e-3, "mm"]],
	["dm", [0.1, "m"]],
	["atm", [101_325, "Pa"]],
	["cbar", [1, "kPa"]],
	["MPa", [1e6, "Pa"]],
	["cmH2O", [98.0665, "Pa"]],
	["mmH2O", [9.80665, "Pa"]],
	["inH2O", [249.08891, "Pa"]],
	["oz", [1 / 16, "lb"]],
	["d", [24, "h"]],
	["m³", [1_000, "L"]],
	["m3", [1_000, "L"]],
	["ft³", [28.316846592, "L"]],
	["kJ", [1 / 3.6, "Wh"]],
	["MJ", [1 / 3.6, "kWh"]],
	["GJ", [1 / 3.6, "MWh"]],
	["m°C", [1e-3, "°C"]],
	["c°C", [1e-2, "°C"]],
	["d°C", [0.1, "°C"]],
]);

/** A unit with a decimal factor, such as `0.1°C` or `1/10 mm`. */
const SCALED = /^(?:(0\.0*1|10+)|1\/(10+)) ?([^\d\s].*)$/;

/** Converts a value from a multiple of a unit of the shared table, or to one. */
function convertMultiple(value: number, from: string, to: string): number | undefined {
	const [[fromFactor, fromUnit], [toFactor, toUnit]] = [multipleOf(from), multipleOf(to)];
	const converted = convertUnit(value * fromFactor, fromUnit, toUnit);
	return converted === undefined ? undefined : converted / toFactor;
}

function multipleOf(text: string): Multiple {
	const [, multiplier = 1, divisor = 1, unit = text] = SCALED.exec(text) ?? [];
	const [factor, base] = MULTIPLES.get(unit) ?? [1, unit];
	return [(factor * Number(multiplier)) / Number(divisor), base];
}

/** Converts between quotients such as `cm/s` and `km/h`. */
function convertQuotient(value: number, from: string, to: string): number | undefined {
	const [source, target] = [from.split("/"), to.split("/")];
	if (source.length !== 2 || target.length !== 2) return undefined;
	// The difference leaves out the offset between two temperature scales.
	const [above, below] = [0, 1].map(
		(at) => convertMultiple(1, source[at]!, target[at]!)! - convertMultiple(0, source[at]!, target[at]!)!,
	);
	return Number.isFinite(above! / below!) ? (value * above!) / below! : undefined;
}

/** Converts between a quotient and a speed that is not written as one, such as `kn`. */
function convertSpeed(value: number, from: string, to: string): number | undefined {
	const speed = convertUnit(value, from, "m/s") ?? convertQuotient(value, from, "m/s");
	return speed === undefined
		? undefined
		: (convertUnit(speed, "m/s", to) ?? convertQuotient(speed, "m/s", to));
}

/** Like `convertUnit` with further units, for a device that has changed its unit. */
export function convertChangedUnit(value: number, from: string, to: string): number | undefined {
	const converted =
		convertMultiple(value, from, to) ?? convertQuotient(value, from, to) ?? convertSpeed(value, from, to);
	return converted === undefined ? undefined : Number(converted.toPrecision(12));
}

/** Returns whether a text is a known unit with a decimal factor or prefix, such as `0.1°C` or `m°C`. */
export const isScaledUnit = (text: string, isKnown: (unit: string) => boolean): boolean =>
	(SCALED.test(text) || /^[mcd]°C$/.test(text)) && isKnown(multipleOf(text)[1]);
