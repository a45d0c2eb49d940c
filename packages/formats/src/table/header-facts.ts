import { convertUnit, isUnit } from "@sensocto/protocol";
import { PERSONAL_LABEL } from "../recipe/names.ts";
import { isZoneField } from "../time/stated-zone.ts";
import { isZoneName, zoneOfName } from "../time/zone-names.ts";

const RATE_LABEL =
	/^(?:(?:sampl(?:ing|e)|abtast|mess|update|output)[-_ ]?(?:rate|freq(?:uency|uenz)?)|s?rate|s?freq(?:uency)?|fs|samples per second)(?![a-z])/i;
const INTERVAL_LABEL = /^(?:sampl(?:ing|e)[-_ ]?(?:interval|period)|interval|abtastintervall)(?![a-z])/i;
const START_LABEL =
	/^(?:(?:recording[-_ ]?)?start(?:ed)?(?:[-_ ]?(?:time(?:stamp)?|date|zeit|at))?|record(?:ed|ing)(?:[-_ ]?(?:date|on|at))?|date(?:[-_ ]?time)?|measurement[-_ ]?date|timestamp|datum|beginn)$/i;

/** A label and its value, with an optional comment sign: `# Rate: 250`, `samplingrate,256.0`, `"Name";"Ann";;`. */
const FACT = /^[#%/;\s"]*(\p{L}[^:=,;\t"]{0,60})"?[:=,;\t][:=,;\t "]*([^\t;"]{1,80})[,;\t" ]*$/u;

const QUANTITY = /^(\d+(?:[.,]\d+)*(?:e[-+]?\d+)?)\s*([\p{L}/]*)/iu;

/** Splits a line into a label and a value, if it has that form. */
function factOf(line: string): { label: string; value: string } | undefined {
	const [, label, value] = FACT.exec(line.replace(/[,;\t ]{1,500}$/, "")) ?? [];
	return label === undefined ? undefined : { label: label.trim(), value: value!.trim() };
}

/** Returns the sampling rate in Hz that a line states as a rate or an interval. */
export function statedRate(line: string): number | undefined {
	const { label = "", value = "" } = factOf(line) ?? {};
	const [, digits, own] = QUANTITY.exec(value) ?? [];
	if (digits === undefined) return undefined;
	const number = Number(
		/^\d{1,3},000\b/.test(digits) && digits.length < 7 ? digits.replace(",", "") : digits.replace(",", "."),
	);
	const unit = own || /[[(](\w+)[\])]/.exec(label)?.[1] || "";
	let rate = Number.NaN;
	if (RATE_LABEL.test(label)) rate = /^khz$/i.test(unit) ? number * 1_000 : number;
	else if (INTERVAL_LABEL.test(label)) rate = 1_000 / (convertUnit(number, unit, "ms") ?? Number.NaN);
	return rate > 0 && Number.isFinite(rate) ? rate : undefined;
}

/** Returns the unit of voltage that a line states for all values. */
export function statedUnit(line: string): string | undefined {
	const { label = "", value = "" } = factOf(line) ?? {};
	return /^(?:(?:sensor|data|signal|y)[-_ ])*units?(?:_label)?$/i.test(label) &&
		/^.?V/i.test(value) &&
		isUnit(value)
		? value
		: undefined;
}

/** Returns the date and time that a line states as the start. */
export function statedStart(line: string): string | undefined {
	const fact = factOf(line);
	return fact !== undefined &&
		START_LABEL.test(fact.label) &&
		/\d{4}.*\d:\d|^1\d{9}|^\d+([-/.])\d+\1\d+$/.test(fact.value)
		? fact.value.replace(/(?:offset|UTC|GMT):? ?(?=[+-]\d\d)/i, "")
		: undefined;
}

/** Returns the name of the zone that a line states. A description such as `(UTC+01:00) Berlin` is no name. */
export function statedZoneName(line: string): string | undefined {
	const { label = "", value = "" } = factOf(line) ?? {};
	const isName =
		isZoneName(value) || (/^(?:(?:UTC|GMT) )?\S+$/.test(value) && zoneOfName(value) !== undefined);
	return isName && isZoneField(label) ? value : undefined;
}

/** Returns whether a line is metadata, although it could pass for a row of a table with two columns. */
export function isFact(line: string): boolean {
	const { label = "", value = "" } = factOf(line) ?? {};
	const isName =
		/^name$/i.test(label) ||
		(/^(?:patient|subject|participant)$/i.test(label) && /^\p{Lu}\S+ \p{Lu}/u.test(value));
	const isPersonal =
		(isName || PERSONAL_LABEL.test(label)) && line.split(/[,;\t]+/).filter(Boolean).length <= 2;
	return isPersonal || statedRate(line) !== undefined || statedStart(line) !== undefined;
}
