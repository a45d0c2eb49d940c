import type { Recipe } from "./recipe.ts";

/** The release whose rules read a sensor's messages. */
export type Release = NonNullable<Recipe["rules"]>;

/**
 * The rules that change how a readable message is stored, by the release that introduced them. A sensor keeps the rules
 * of its recipe, so a new rule of this kind needs an entry here.
 */
const SINCE = {
	/** Times in `reported_at` and similar fields, in `{value}` and in a header. */
	moreTimes: "1.1",
	/** The zone of a local time is learned from the device's clock. */
	learnedZones: "1.1",
	/** Serial numbers and hardware addresses identify devices, and further fields name records. */
	moreLabels: "1.1",
	/** `[name, value]`, and `[date, value, value]`. */
	tuples: "1.1",
	/** Units in the name of a field, and in its neighbours. */
	impliedUnits: "1.1",
	/** An announced binary sensor is stored as on or off, or as open or closed. */
	plainStates: "1.1",
	/** `online` and `offline` on a status topic under `sensocto/` are not values. */
	statusTopics: "1.1",
	/** A form field such as `{power:100}` is an object. */
	unquotedKeys: "1.1",
	/** Names imply the same types and units as in files, and tables have the same layouts. */
	fileNames: "1.2",
	/** The divisor in a name such as `VO2/kg` is not its unit. */
	quotients: "1.3",
	/** A record that is alone in its list is named as it would be among others. */
	singleRecords: "1.3",
	/** A row of a table that repeats its header has no values. */
	repeatedHeaders: "1.4",
	/** A point of line protocol with the signal's newest timestamp replaces that sample, instead of being spaced after it. */
	newestPoints: "1.4",
	/** Line protocol keeps the tags and fields with the name of a secret, unless they hold a credential. */
	allNames: "1.7",
	/** A sensor belongs to the series that has created it, even if another one has the same tag values. */
	ownSeries: "1.7",
	/** A record in a list is named by its quantity, whatever the key of its value. */
	namedRecords: "1.7",
	/** A value whose unit contradicts the default of its signal's type is stored in a signal of its own. */
	separateUnits: "1.7",
	/** The recipe records which units were assumed, so that a stated one is converted to the owner's correction. */
	recordedUnits: "1.7",
	/** A table's columns with the same name are numbered, and a header as wide as the table can be a title. */
	titledTables: "1.7",
	/** A constant column is not the time of a table whose rows would then overwrite each other. */
	varyingTimes: "1.7",
	/** The coordinates of a table form a position even if their unit is stated. */
	statedDegrees: "1.7",
	/** Coordinates outside the range of degrees are separate numbers, and no position. */
	positionsOnGlobe: "1.7",
} as const satisfies Record<string, Release>;

/**
 * The rules that apply to only one source, because releases have read the same content differently and both results must
 * continue. A file has a preview and many values, whereas a first message has neither.
 */
const ONLY = {
	/** A name implies its type's default unit even if others are common, as for `speed` and `FridgeTemp`. */
	assumedUnits: "file",
	/** The values and their rate can override a name in the catalogue: `hr` at 500 is a number, and `heartbeat` a rate. */
	valuesDecide: "file",
	/** A unit in parentheses, as in `Temp (°C)`, is not part of the name in the header of a plain table. */
	unitsInParentheses: "file",
	/** The values of a split text are numbered as in `data 1`, and not as in `data_1`. */
	spacesInNames: "file",
	/** With a type, a factor or an offset, a text with one number is that number. From a device, `error 5` is no reading. */
	numbersInText: "file",
	/** In a split text, a word without a label is a value, and a label can have several words. */
	wordsInSplit: "message",
} as const satisfies Record<string, Source>;

type Source = "file" | "message";

/** Whether each rule applies. */
export type Rules = Readonly<Record<keyof typeof SINCE | keyof typeof ONLY, boolean> & { release: Release }>;

const rulesOf = (release: Release, source: Source = "message"): Rules =>
	Object.fromEntries([
		["release", release],
		...Object.entries(SINCE).map(([rule, since]) => [rule, since <= release]),
		...Object.entries(ONLY).map(([rule, only]) => [rule, only === source]),
	]) as Rules;

/** The rules for messages, by release. */
export const RULES: Readonly<Record<Release, Rules>> = {
	"1.0": rulesOf("1.0"),
	"1.1": rulesOf("1.1"),
	"1.2": rulesOf("1.2"),
	"1.3": rulesOf("1.3"),
	"1.4": rulesOf("1.4"),
	"1.7": rulesOf("1.7"),
};

/** The release whose rules a new sensor gets. */
export const CURRENT: Release = "1.7";

/** The newest rules that the previous release knows. A new sensor gets them while that release can still run. */
export const PREVIOUS: Release = "1.4";

/** The rules for files. */
export const FILE_RULES: Rules = rulesOf(CURRENT, "file");
