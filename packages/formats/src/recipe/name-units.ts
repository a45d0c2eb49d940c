import {
	isNumberText,
	isUnit,
	isUnitAfterNumber,
	type NumberText,
	readNumberText,
	unitSymbol,
} from "@sensocto/protocol";
import { cached } from "./cached.ts";
import { BEAT_NAME, typeNamed } from "./names.ts";

/** The words for a quantity, by one of its units. */
export const QUANTITIES = {
	"°C": /(?<!at)temp|dew_?p|chill|heat_?index|humidex|setpoint/i,
	m: /dist|depth|height|altitude|elevation|level/i,
	"m/s": /speed|wind(?!_?(?:dir|chill))|gust|velocity/i,
	Pa: /press|baro/i,
	kg: /weight|mass/i,
	V: /[Vv]olt|[Bb]at|BAT|[Ss]upply|(?:^|_)V$/,
	g: /acc(?:el|_?[xyz])|weight/i,
};

/** Lists units as `symbol=spelling,spelling`. If they have other meanings, the name must match `subject`. */
const suffixes = (units: string, subject?: RegExp) =>
	units.split(" ").map((each) => {
		const [unit = "", spellings = unit.toLowerCase()] = each.split("=");
		return { unit, subject, spellings: spellings.split(",") };
	});

/** The endings of names that denote a unit in any case. Other symbols count only in their exact spelling. */
const SUFFIXES = [
	...suffixes("°C=degc,celsius °F=degf,fahrenheit hPa kPa mbar psi inHg mmHg mV V=volts mA kW Wh kWh Hz rpm"),
	...suffixes(
		"km/h=kmh,kph mph=mph,mih kn=knots mm/h=mmh mm cm km m=meters m³=m3 m³/h=m3h kg lb=lb,lbs,pounds °=deg",
	),
	...suffixes("%=%,pct,percent ppm ppb µg/m³=ugm3 lux=lux,lx dBm bpm MB=mbytes B=bytes s=seconds W=watts"),
	...suffixes("kg=kilograms g=grams L=liters,litres in=inch,inches ft=foot,feet %=percentage W/m²=wm2,wpm2"),
	...suffixes("mg/dL=mgdl mmol/L=mmoll m/s=mps kcal=kcal,kilocalories min=minutes ms=millis,milliseconds"),
	...suffixes("°C=c °F=f K", QUANTITIES["°C"]),
	...suffixes("Pa bar hPa=mb", QUANTITIES.Pa),
	...suffixes("m/s=ms kn=kt,kts", QUANTITIES["m/s"]),
	...suffixes("m ft", QUANTITIES.m),
	...suffixes("V", QUANTITIES.V),
	...suffixes("g mg", QUANTITIES.g),
	...suffixes("in in/h=inh", /rain|precip|snow/i),
	...suffixes("W", /power|load/i),
	...suffixes("kB MB GB", /mem|ram|heap|disk|size|storage/i),
	...suffixes("A", /current[\W_]*(?:l?\d_)?a\W?$/i),
	...suffixes("ms s=s,sec", /time|duration|interval|latency|\brr_|ibi|rmssd|sdnn/i),
];

/** The units on both sides of `per`. */
const FACTORS = suffixes(
	"mm cm km m=m,meter in=inch mg mmol L=l,liter,litre dL s=s,sec,second min=min,minute h=h,hour",
);

const factorNamed = (word = ""): string | undefined =>
	FACTORS.find(({ spellings }) => spellings.includes(word.toLowerCase().replace(/(?<=...)s$/, "")))?.unit;

/** A final word such as `kN` or `MWh`. Its capital letter shows that the name preserves the symbol's case. */
const SYMBOL_ENDING = /(?<=[_ ,])(?=[\p{L}\d/]*\p{Lu})\p{L}[\p{L}\d²³/]+$/u;

/** Returns the unit with which a name ends: `pressure_hPa`, `batteryV`, `tempf`, `TempC_SHT`. */
function unitOfEnding(name: string): string | undefined {
	const [symbol = ""] = /\p{Ll}/u.test(name) ? (SYMBOL_ENDING.exec(name) ?? []) : [];
	if (isUnit(symbol) && unitSymbol(symbol) === symbol) return symbol;
	const plain = name.normalize("NFKD").replace("μ", "u").replace(/_\d+$/, "");
	const words = plain.match(/(?:[A-Z]+(?![a-z])|[A-Z]?[a-z]+)\d*|\d+|%/g) ?? [];
	const scale = /\b(?:t |(?:temp(?:erature|in|\d)?|dewpt|windchill) ?)([cf])\d?\b/i.exec(words.join(" "));
	if (scale !== null) return `°${scale[1]!.toUpperCase()}`;
	// The last word of a quotient is not its unit.
	const per = words.findIndex((word) => /^per$/i.test(word));
	if (per >= 0 && per < words.length - 1) {
		const factors = [words[per - 1], words.slice(per + 1).join("")].map(factorNamed);
		return factors.includes(undefined) ? undefined : factors.join("/");
	}
	// `mW` is two words, and must not be read as watts.
	const lengths = /[^A-Za-z][kmu][A-Z]h?\W?$|[MG](?:Pa|Wh|Hz)$/.test(plain) ? [3, 2] : [3, 2, 1];
	const tails = lengths.map((length) => words.slice(-length).join("").toLowerCase());
	const possible = SUFFIXES.filter(({ subject }) => subject?.test(plain) !== false);
	return tails.flatMap((tail) => possible.filter(({ spellings }) => spellings.includes(tail)))[0]?.unit;
}

/** Units by which other quantities are often divided, with the words for the quantity that they measure themselves. */
const DIVISORS: readonly (readonly [units: RegExp, quantity: RegExp])[] = [
	[/^(?:k?g|lb)$/, new RegExp(`${QUANTITIES.kg.source}|${QUANTITIES.g.source}`, "i")],
	[/^(?:[ck]?m|ft)$/, new RegExp(`${QUANTITIES.m.source}|length|position|rain|snow`, "i")],
	[/^(?:L|m³)$/, /vol/i],
	[/^(?:s|min)$/, /time|duration|interval|latency/i],
	[/^k?Wh$/, /energ|consum|yield/i],
];

/** The last word of a name, after a slash or after another unit. */
const LAST_OF_COMPOUND =
	/(?:\/ ?|(?<=[_ ](?:[kmuµμn]?g|[muµμ]S|k?Bq|m?mol|k?Wh|[km]?J|kcal|min|ft|ml|ct|eur|usd))[_ ](?!\d))[\p{L}\d³]+[)\]]?$/iu;

/** Returns whether a name ends with a divisor, as `VO2/kg` and `ec_uS_cm` do. In `Weight/kg`, the slash precedes the unit. */
export const endsWithDivisor = cached((name) => {
	const at = name.search(LAST_OF_COMPOUND);
	if (at === -1 || bracketedUnit(name) !== undefined) return false;
	const unit = unitOfEnding(name) ?? "";
	return DIVISORS.some(([units, quantity]) => units.test(unit) && !quantity.test(name.slice(0, at)));
});

/** Whether a text is a unit: a known one, or a quotient such as `W/m2`. A single letter is more likely a label. */
export const isUnitText = (text: string): boolean =>
	text.length > 1 ? isUnitAfterNumber(text) : /[%°CFVW]/.test(text);

/** Parses a cell with a number, which a unit may follow. */
export function readNumberCell(cell: string): NumberText {
	const read = readNumberText(cell);
	return typeof read === "object" && !isNumberText(cell) ? "words" : read;
}

/** Returns the unit that follows the number in a cell. */
export function unitInCell(cell: string): string | undefined {
	const read = readNumberCell(cell);
	return typeof read === "object" ? read.unit : undefined;
}

/** A unit that ends a name, as in `voltage_mV`. Units that are also words or axes, such as `g` and `C`, need a context. */
const UNIT_SUFFIX =
	/(?<=.)[-_ /]([muµ]v|(?<=(?:volt|val|sig|out|bat|e[cm]g)[a-z]*_|voltage.)v|(?<=(?:eda|gsr|conduct).*)[uµ]s|bpm|mmHg|[hk]Pa|ppm|pct|percent|dps|(?<=(?:acc.*|^a.?[xyz]).)g)$|(?<=temp(?:eratur[ea]?)?|temp.*[-_ ])((?:deg)?[cf]|celsius|fahrenheit)$/i;

/** A unit within a name, as in `Temp, °C (S/N 1234)`. */
const INNER_UNIT = /[°º][CF]|℃|(?<=[-_ ])[uµ]S$|(?<=\D)%|(?<=[[(])(?:[muµμ][VS]|bpm|ppm)(?=[\])])/;

/** The symbol of a base unit, with an optional prefix and power. */
const SYMBOL = /^[kcdmµμunp]?(?:g|mol|[lLmNSWJ]|I?U|Bq|Sv)[23²³]?$/;

/** Words in parentheses that are units only of these quantities, as in `Rain (in)` and unlike `Temp (in)` or `Speed (min)`. */
const WORD_UNITS: readonly (readonly [word: RegExp, quantity: RegExp])[] = [
	[/^in$/i, new RegExp(`${QUANTITIES.m.source}|rain|precip|snow|length|width|range`, "i")],
	[/^min$/i, /time|duration|interval|latency|ping|sleep|elapsed|^t\b/i],
];

/** Returns the unit in the brackets that end a name. Any base unit per anything is one, even if it cannot be converted. */
export function bracketedUnit(name: string): string | undefined {
	const [, before = "", text] = /^(.*\S)\s*[([]([^()[\]]{1,32})[)\]]$/.exec(name) ?? [];
	if (text === undefined || WORD_UNITS.some(([word, quantity]) => word.test(text) && !quantity.test(before)))
		return undefined;
	const [, numerator = ""] = /^([^/]{1,8})\/[\p{L}\d²³/]{1,10}$/u.exec(text) ?? [];
	return isUnit(text) || SYMBOL.test(numerator) || (numerator.length > 1 && isUnit(numerator))
		? text
		: undefined;
}

/** Number of characters of a name that are examined. */
const MAX_NAME_LENGTH = 200;

/** A name that is only a short unit, such as the lead `V`, or that ends in a setting, such as `ECG 150 Hz` or `wind_10m`. */
const NO_OWN_UNIT = /^[a-z]{1,2}$|(?<![a-z\d])\d+ ?[a-z]+\W?$/i;

/** Returns the unit that the name of a column or field states, and the name without a final unit. */
export function splitName(full: string): { bare: string; unit: string | undefined } {
	const name = full.slice(0, MAX_NAME_LENGTH);
	const suffix = UNIT_SUFFIX.exec(name);
	const bracketed = bracketedUnit(name);
	if (bracketed !== undefined) return { bare: name, unit: unitSymbol(bracketed) };
	const listed = NO_OWN_UNIT.test(name) || endsWithDivisor(name) ? undefined : unitOfEnding(name);
	const unit =
		(listed !== undefined && name.endsWith(listed) ? listed : undefined) ??
		suffix?.[1]?.toLowerCase().replace(/^[uµ]s$/, "µS") ??
		suffix?.[2] ??
		INNER_UNIT.exec(name)?.[0];
	// A name such as `bpm` denotes a type, which has a unit of its own.
	if (listed === name.toLowerCase() && typeNamed(name)) return { bare: name, unit: undefined };
	return { bare: name.slice(0, suffix?.index), unit: unit ? unitSymbol(unit) : listed };
}

const STATISTIC = /^(?:mean|avg|average|median|min|max|sd|std|stdev|var|range|delta|diff)$/i;

const listedType = (name: string) => typeNamed(BEAT_NAME.test(name) ? "rr" : name);

/** Reads a name that ends with a catalogue name, in the singular or plural, and that type's own unit. */
export function listedWithUnit(name: string): { type: string; unit: string } | undefined {
	const words = name.slice(-64).split(/[-_ ]|(?<=[a-z])(?=[A-Z]|ms$)/);
	const last = words.pop()!.toLowerCase();
	if (words.length === 0 || !isUnit(last)) return undefined;
	for (let from = 0; from < words.length; from++) {
		const rest = words.slice(from).join("_");
		const listed = listedType(rest) ?? listedType(rest.replace(/s$/, ""));
		// A statistic of beat intervals, such as `mean_rr_ms`, is not a beat.
		if (listed?.type === "rr" && words.some((word) => STATISTIC.test(word))) return undefined;
		if (listed?.shape === "scalar" && listed.unit === unitSymbol(last))
			return { type: listed.type, unit: unitSymbol(last) };
	}
	return undefined;
}

/** Returns the unit that a name states. Every transport and file format uses it for a new signal. */
export const unitInName = cached((name) => splitName(name).unit ?? listedWithUnit(name)?.unit);

/** Words for quantities that are measured, in whatever unit. */
const MEASURED =
	/(?:^|[\W_])(?:temp(?:erature)?|hum(?:idity)?|pressure|pm ?\d+|[er]?co ?2|t?voc|radon|moisture|rain|wind|power|energy|voltage|current|weight|glucose)(?:$|[\W_\d])/i;

/** Whether a name denotes a measured quantity, such as `humidity`, `soilMoisture` or `total_kWh`. */
export const isQuantity = cached(
	(name) =>
		Boolean(typeNamed(name)?.unit ?? unitInName(name)) ||
		MEASURED.test(name.replace(/(?<=[a-z])(?=[A-Z])/g, " ")),
);
