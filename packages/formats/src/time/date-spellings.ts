import { ZONE_OFFSETS } from "./stated-zone.ts";

const MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/** A longer text is not a time. */
const MAX_LENGTH = 100;

/** Spares most other cells the rewriting, which is slow. */
const MAY_BE_TIME = /\d[^\d.]+\d|\.\d+\.|^\d{17}$/;

/** Two-digit years from this value up are in the 1900s. */
const YEAR_PIVOT = 70;

/** Adds the century to a two-digit year. */
export const fullYear = (year: number): number =>
	year + (year >= 100 ? 0 : year >= YEAR_PIVOT ? 1_900 : 2_000);

function numericDate(text: string, year: string, monthName: string, day: string): string {
	const month = MONTHS.indexOf(monthName.slice(0, 3).toLowerCase()) + 1;
	return month === 0 ? text : `${fullYear(Number(year))}/${month}/${day}`;
}

/** Rewrites a time as a numeric date, a time of day with colons and a numeric zone, as far as it has these parts. */
export function standardTime(cell: string): string {
	if (cell.length > MAX_LENGTH || !MAY_BE_TIME.test(cell)) return cell;
	return (
		cell
			.replace(/^[\s'"[(]+|(?<=\d) ?[([][a-z][^\])]*[\])]$|[\s'"\])]+$/gi, "")
			.replace(/^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*[,.]? +/i, "")
			.replace(/([ap])\. ?m\./i, "$1m")
			.replace(/^(\d{14})(\d{3})$/, "$1.$2")
			.replace(/(?<=:\d\d\.\d{9})\d+/, "")
			// pandas: `0 days 00:00:05`
			.replace(/^(\d+) days?,? (\d+)/, (_, days, hours) => `${24 * Number(days) + Number(hours)}`)
			// C and Java: `May 13 10:00:00 UTC 2024`
			.replace(/^([a-z]{3}) +(\d\d?) (\d+:.*) (\d{4})$/i, "$1 $2 $4 $3")
			.replace(/^(\d\d?:\d[\d:.]*(?: ?[AP]M)?),? +(\w+[-/. ]\w+[-/., ]+\d+)$/i, "$2 $1")
			.replace(/^(\d{4})[-/ ]([a-z]{3,9})[-/ ](\d\d?)/i, numericDate)
			.replace(/^(\d\d?)[-/ ]([a-z]{3,9})\.?,?[-/ ](\d{4}|\d\d(?!:))/i, (all, d, m, y) =>
				numericDate(all, y, m, d),
			)
			.replace(/^([a-z]{3,9})\.?[- ]+(\d\d?),?[- ](\d{4})/i, (all, m, d, y) => numericDate(all, y, m, d))
			.replace(/^(\d{4})([_: ])(\d\d?)\2(\d\d?)/, "$1/$3/$4")
			.replace(/^(\d+([-/.])\d+\2\d+)(?:[-_:,T ]+| at )(\d\d?)([-_.: ])(\d\d?)\4(?=\d)/, "$1 $3:$5:")
			.replace(/(?<=\d)(?:,| -| at) (?=\d\d?:)/, " ")
			.replace(/(?<=(?:^|[ T])\d+:(?:\d+:)?)\d(?!\d)(?<!^\d+:\d$)/g, "0$&")
			.replace(/(?<=:\d\d:\d\d)[-_: ](?=\d{3}$|\d{6}$)/, ".")
			.replace(/(?:GMT|UTC)(?=[+-]\d)|(?<=[+-]\d{4}) [A-Z]+$/, "")
			.replace(/(?<=:\d.* )(?:[A-Z]{2,3}T|UTC)$/, (name) => ZONE_OFFSETS[name] ?? "")
			.trim()
	);
}

/** Rewrites a date in a known order as `2024/5/13 10:00:00.0`, whichever signs separate its numbers. */
export function dateOfDigits(cell: string, order: "ymd" | "dmy" | "mdy"): string {
	if (cell.length > MAX_LENGTH) return "";
	const suffix = /(?<=:\d[\d.,]* ?)(?:[AP]M)? ?(?:Z|UTC|GMT|[+-]\d\d:?\d\d)?$/i.exec(cell.trim());
	const groups = cell.trim().slice(0, suffix?.index).match(/\d+/g) ?? [];
	const hasCentury = [4, 8, 14, 17].includes(groups[0]?.length ?? 0);
	const numbers: string[] = [];
	for (let group of groups)
		while (group !== "") {
			const isLongYear = order[numbers.length] === "y" && (hasCentury || group.length === 4);
			const width = numbers.length > 5 ? 9 : isLongYear ? 4 : 2;
			// A time of day that is stored as a number lacks its leading zero.
			const length = numbers.length === 3 && group.length === 5 ? 1 : width;
			numbers.push(group.slice(0, length).padStart(numbers.length > 5 ? 0 : 2, "0"));
			group = group.slice(length);
		}
	const [year, month, day] = [..."ymd"].map((letter) => numbers[order.indexOf(letter)]);
	const [hours = "00", minutes = "00", seconds = "00", fraction = "0"] = numbers.slice(3);
	return `${fullYear(Number(year))}/${month}/${day} ${hours}:${minutes}:${seconds}.${fraction} ${suffix?.[0] ?? ""}`;
}

/** Returns the first number of a text such as `/Date(1700000000000+0100)/` if it has the length of a Unix time, or else the text. */
export function unixDigits(text: string): string {
	return /^\D{0,40}[^\w.-](\d{10,19}(?:\.\d{1,9})?)(?![\w.])/.exec(text)?.[1] ?? text;
}
