/** A unit within its dimension: value in the base unit = value × `scale` + `offset`. */
export interface Unit {
	readonly symbol: string;
	readonly scale: number;
	readonly offset: number;
}

type Row = readonly [symbol: string, scale: number, names?: string, offset?: number];

/**
 * Convertible units, one list per dimension. Each row has the display symbol and comma-separated alternative
 * spellings. A symbol may appear in two dimensions: `g` is both a mass and an acceleration.
 */
const DIMENSIONS: readonly (readonly Row[])[] = [
	[
		["°C", 1, "C,celsius,degC,deg C,degrees celsius,℃,ºC,*C,° C"],
		["°F", 5 / 9, "F,fahrenheit,degF,deg F,℉,ºF,*F,° F", -160 / 9],
		["K", 1, "kelvin", -273.15],
	],
	[
		["Pa", 1, "pascal"],
		["hPa", 100, "mbar,mb,millibar,hectopascal"],
		["kPa", 1_000, "kilopascal"],
		["mmHg", 133.322387415, "mm Hg,torr"],
		["inHg", 3_386.389, "in Hg"],
		["bar", 100_000],
		["psi", 6_894.757293168],
	],
	[
		["V", 1, "volt,volts"],
		["mV", 1e-3, "millivolt,millivolts"],
		["µV", 1e-6, "uV,microvolt,microvolts"],
		["nV", 1e-9],
	],
	[
		["m/s²", 1, "m/s^2,m/(s^2),m/s2,m/s/s,ms-2,m·s⁻²"],
		["g", 9.80665, "gee,g0"],
		["mg", 9.80665e-3],
	],
	[
		["m/s", 1, "mps"],
		["km/h", 1 / 3.6, "kmh,kph,km/hr"],
		["mph", 0.44704, "mi/h"],
		["kn", 1_852 / 3_600, "kt,kts,knot,knots"],
		["ft/s", 0.3048, "fps"],
	],
	[
		["s", 1, "sec,secs,second,seconds"],
		["ms", 1e-3, "msec,millis,millisecond,milliseconds"],
		["µs", 1e-6, "us,microsecond,microseconds"],
		["min", 60, "minute,minutes"],
		["h", 3_600, "hr,hour,hours"],
	],
	[
		["°", 1, "deg,degree,degrees"],
		["rad", 180 / Math.PI, "radian,radians"],
	],
	[
		["°/s", 1, "deg/s,dps"],
		["rad/s", 180 / Math.PI],
	],
	[
		["m", 1, "meter,meters,metre,metres"],
		["mm", 1e-3],
		["cm", 1e-2],
		["km", 1_000],
		["ft", 0.3048, "foot,feet"],
		["mi", 1_609.344, "mile,miles"],
	],
	[
		["kg", 1],
		["g", 1e-3, "gram,grams"],
		["mg", 1e-6],
		["lb", 0.45359237, "lbs,pound,pounds"],
	],
	[
		["%", 1, "percent,pct"],
		["‰", 0.1, "permille"],
		["ratio", 100, "fraction"],
	],
	[
		["bpm", 1, "/min,1/min,beats/min,per minute,min⁻¹"],
		["Hz", 60, "1/s"],
	],
	[
		["S", 1, "siemens"],
		["mS", 1e-3],
		["µS", 1e-6, "uS,microsiemens"],
		["nS", 1e-9],
	],
	[
		["T", 1, "tesla"],
		["mT", 1e-3],
		["µT", 1e-6, "uT,microtesla"],
		["nT", 1e-9],
		["G", 1e-4, "gauss"],
		["mG", 1e-7],
	],
];

/** Units by every spelling, a map for each dimension. */
export const UNITS: readonly ReadonlyMap<string, Unit>[] = DIMENSIONS.map((rows) => {
	const units = new Map<string, Unit>();
	const spellings = rows.flatMap(([symbol, scale, names, offset = 0]) => {
		const unit = { symbol, scale, offset };
		return [symbol, ...(names?.split(",") ?? [])].map((name) => [name, unit] as const);
	});
	for (const [name, unit] of spellings) units.set(name, unit);
	// Case-insensitive spellings apply only if they do not collide with an exact spelling.
	for (const [name, unit] of spellings)
		if (!units.has(name.toLowerCase())) units.set(name.toLowerCase(), unit);
	return units;
});
