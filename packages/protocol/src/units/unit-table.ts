/** A unit of one quantity: value in the quantity's base unit = value × `scale` + `offset`. */
export interface Unit {
	readonly symbol: string;
	readonly quantity: string;
	readonly scale: number;
	readonly offset: number;
}

/**
 * `spellings` must match exactly, because case distinguishes MB from mb and mW from MW. `words` are unambiguous in any case.
 * Both are separated by commas.
 */
type Row = readonly [symbol: string, scale: number, spellings?: string, words?: string, offset?: number];

const PREFIXES = { p: 1e-12, n: 1e-9, µ: 1e-6, m: 1e-3, c: 1e-2, d: 0.1, k: 1e3, M: 1e6, G: 1e9, T: 1e12 };

/** Returns the rows of a unit with each of the given SI prefixes. */
const prefixed = (prefixes: string, base: string, scale = 1): Row[] =>
	Array.from(prefixes, (prefix) => [prefix + base, scale * PREFIXES[prefix as keyof typeof PREFIXES]]);

/**
 * The units of each quantity. A quotient of two units needs no row. A symbol may belong to two quantities: `g` is both a mass
 * and an acceleration.
 */
const QUANTITIES: Readonly<Record<string, readonly Row[]>> = {
	temperature: [
		["°C", 1, "C,c,℃", "°c,ºc,˚c,*c,° c,celsius,centigrade,cel,degc,deg c,degrees c,degrees celsius"],
		["°F", 5 / 9, "F,f,℉", "°f,ºf,˚f,*f,° f,fahrenheit,degf,deg f,degrees f,degrees fahrenheit", -160 / 9],
		["K", 1, "", "kelvin", -273.15],
		...prefixed("mcd", "°C"),
	],
	pressure: [
		["Pa", 1, "pa", "pascal"],
		["hPa", 100, "", "hpa,hectopascal"],
		["mbar", 100, "", "mbar,millibar"],
		["mb", 100],
		["kPa", 1e3, "", "kpa,kilopascal"],
		["mmHg", 133.322387415, "", "mmhg,mm hg,torr"],
		["inHg", 3_386.389, "", "inhg,in hg"],
		["bar", 1e5, "", "bar"],
		["psi", 6_894.757293168, "", "psi"],
		["atm", 101_325, "", "atm"],
		["cbar", 1e3],
		["mmH2O", 9.80665, "mmH₂O"],
		["cmH2O", 98.0665, "cmH₂O"],
		["inH2O", 249.08891, "inH₂O"],
		...prefixed("mMG", "Pa"),
	],
	voltage: [
		["V", 1, "v", "volt,volts"],
		["mV", 1e-3, "mv", "millivolt,millivolts"],
		["µV", 1e-6, "uv,µv", "microvolt,microvolts"],
		...prefixed("nk", "V"),
	],
	current: [["A", 1, "", "amp,amps,ampere,amperes"], ["mA", 1e-3, "ma"], ...prefixed("nµk", "A")],
	charge: [["Ah", 1], ["mAh", 1e-3, "mah"], ...prefixed("k", "Ah")],
	resistance: [["Ω", 1, "", "ohm,ohms"], ["kΩ", 1e3, "", "kohm,kohms"], ...prefixed("mM", "Ω")],
	conductance: [["S", 1, "", "siemens"], ["µS", 1e-6, "", "microsiemens"], ...prefixed("nm", "S")],
	capacitance: prefixed("pnµ", "F"),
	power: [["W", 1, "w", "watt,watts"], ["kW", 1e3, "", "kw,kilowatt,kilowatts"], ...prefixed("nµmMG", "W")],
	"apparent power": [["VA", 1], ...prefixed("mkM", "VA")],
	"reactive power": [["var", 1, "VAr,VAR"], ...prefixed("mkM", "var")],
	energy: [
		["J", 1, "", "joule,joules"],
		["Wh", 3_600, "", "wh,watt-hour,watt-hours"],
		["kWh", 3.6e6, "", "kwh,kilowatt-hour,kilowatt-hours"],
		["kcal", 4_184, "", "kcal,kilocalorie,kilocalories"],
		...prefixed("mkMG", "J"),
		...prefixed("mMG", "Wh", 3_600),
	],
	force: [
		["N", 1, "", "newton,newtons"],
		["lbf", 4.4482216152605],
		["kgf", 9.80665],
		...prefixed("µmkM", "N"),
	],
	acceleration: [
		["m/s²", 1, "m/(s^2),m/s/s,ms-2,m·s⁻²"],
		["g", 9.80665, "g0", "gee"],
		["mg", 9.80665e-3],
	],
	length: [
		["m", 1, "", "meter,meters,metre,metres"],
		["cm", 1e-2, "", "cm"],
		["km", 1e3, "", "km"],
		["in", 0.0254, "", "inch,inches"],
		["ft", 0.3048, "", "ft,foot,feet"],
		["yd", 0.9144, "", "yard,yards"],
		["mi", 1_609.344, "", "mile,miles"],
		["nmi", 1_852],
		...prefixed("nµmd", "m"),
	],
	area: [
		["m²", 1],
		["cm²", 1e-4],
	],
	volume: [
		["L", 1, "l", "liter,liters,litre,litres,ltr"],
		["mL", 1e-3, "ml"],
		["dL", 0.1, "dl"],
		["m³", 1e3],
		["cm³", 1e-3],
		["ft³", 28.316846592],
		...prefixed("µk", "L"),
	],
	time: [
		["s", 1, "", "sec,secs,second,seconds"],
		["ms", 1e-3, "", "msec,millis,millisecond,milliseconds"],
		["µs", 1e-6, "", "microsecond,microseconds"],
		["ns", 1e-9],
		["min", 60, "", "min,mins,minute,minutes"],
		["h", 3_600, "hr,hrs", "hour,hours"],
		["d", 86_400, "", "day,days"],
	],
	"length/time": [
		["m/s", 1, "", "mps"],
		["km/h", 1 / 3.6, "", "km/h,kmh,kph,kmph"],
		["mph", 0.44704, "mi/h", "mph"],
		["kn", 1_852 / 3_600, "kt,kts", "knot,knots"],
	],
	angle: [
		["°", 1, "º", "deg,degree,degrees"],
		["rad", 180 / Math.PI, "", "rad,radian,radians"],
	],
	"angle/time": [["°/s", 1, "", "dps"]],
	mass: [
		["kg", 1, "", "kg,kilogram,kilograms"],
		["g", 1e-3, "", "gram,grams"],
		["t", 1e3, "", "tonne,tonnes"],
		["lb", 0.45359237, "", "lb,lbs,pound,pounds"],
		["oz", 0.028349523125, "", "oz,ounce,ounces"],
		...prefixed("nµm", "g", 1e-3),
	],
	amount: [["mol", 1], ...prefixed("nµm", "mol")],
	"amount/volume": prefixed("nµm", "M"),
	share: [
		["%", 1, "", "percent,percentage,pct,%rh,% rh,rh%,rh,%rf"],
		["‰", 0.1, "", "permille"],
		["ratio", 100, "", "ratio,fraction"],
	],
	concentration: [
		["ppm", 1, "", "ppm"],
		["ppb", 1e-3, "", "ppb"],
	],
	frequency: [
		["bpm", 1, "beats/min,beat/min", "bpm,beats per minute"],
		["/min", 1, "1/min,min⁻¹,count/min,breaths/min", "per minute"],
		["rpm", 1, "", "rpm"],
		["Hz", 60, "1/s", "hz,hertz"],
		["kHz", 6e4, "", "khz"],
		...prefixed("mMG", "Hz", 60),
	],
	"magnetic field": [
		["T", 1, "", "tesla"],
		["µT", 1e-6, "", "microtesla"],
		["G", 1e-4, "", "gauss"],
		["mG", 1e-7],
		...prefixed("nm", "T"),
	],
	illuminance: [
		["lux", 1, "", "lux,lx"],
		["klx", 1e3, "klux"],
		["fc", 10.763910416709722],
	],
	data: [
		["B", 1, "", "byte,bytes"],
		...prefixed("kMGT", "B"),
		["KiB", 2 ** 10],
		["MiB", 2 ** 20],
		["GiB", 2 ** 30],
		["TiB", 2 ** 40],
		["bit", 1 / 8, "", "bits"],
		...prefixed("kMG", "bit", 1 / 8),
	],
	"data/time": [["bps", 1 / 8], ...prefixed("kMG", "bps", 1 / 8)],
	dose: prefixed("nµm", "Sv"),
	activity: [["Bq", 1], ...prefixed("k", "Bq")],
	torque: [["Nm", 1, "N·m,N m"]],
};

/** Units that no other one converts to. Some have several definitions, as `gal`, `hp`, `cal`, `KB` and `fps` do. */
const SOLITARY: readonly Row[] = [
	["gal", 1, "", "gallon,gallons"],
	["dB", 1, "", "db,decibel,decibels"],
	["dBm", 1, "", "dbm"],
	["dBA", 1, "dB(A)", "dba"],
	["NTU", 1, "", "ntu"],
	["Bft", 1, "", "beaufort"],
	["EUR", 1, "€"],
	..."hp cal KB fps ppt lm cd cpm cfm gpm lpm psig dBFS".split(" ").map((symbol): Row => [symbol, 1]),
];

/** The units by their exact spellings, and by their words in lower case. */
export const UNITS = { bySpelling: new Map<string, Unit[]>(), byWord: new Map<string, Unit[]>() };

for (const [quantity, rows] of [
	...Object.entries(QUANTITIES),
	...SOLITARY.map((row) => [row[0], [row]] as const),
])
	for (const [symbol, scale, spellings = "", words = "", offset = 0] of rows) {
		const unit = { symbol, quantity, scale, offset };
		const add = (units: Map<string, Unit[]>, names: string): void => {
			for (const name of new Set(names.split(",").filter(Boolean).map(plainUnit)))
				units.set(name, [...(units.get(name) ?? []), unit]);
		};
		add(UNITS.bySpelling, `${symbol},${spellings}`);
		add(UNITS.byWord, words);
	}

/** Returns a unit's text without the differences between keyboards: `µg/m³`, `μg/m3` and `ug/m^3` are one. */
export function plainUnit(text: string): string {
	return text.trim().replaceAll("º", "°").normalize("NFKC").replaceAll("μ", "u").replaceAll("^", "");
}
