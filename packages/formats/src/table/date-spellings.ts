const MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/** Offsets of common time zone abbreviations. Those with several meanings, such as CST and IST, count as local time. */
const ZONES: readonly (readonly [names: RegExp, offset: string])[] = [
	[/^(?:UTC|GMT)$/, "Z"],
	[/^CET$/, "+01"],
	[/^(?:CEST|EET)$/, "+02"],
	[/^EDT$/, "-04"],
	[/^(?:EST|CDT)$/, "-05"],
	[/^PDT$/, "-07"],
	[/^PST$/, "-08"],
];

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
			.replace(
				/(?<=:\d.* )(?:[A-Z]{2,3}T|UTC)$/,
				(name) => ZONES.find(([names]) => names.test(name))?.[1] ?? "",
			)
			.trim()
	);
}
