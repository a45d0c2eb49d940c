import { findAttributeType } from "@sensocto/protocol";
import { cached } from "./cached.ts";
import { isSecret } from "./credentials.ts";

// The names that give a column or field a role. Files and messages have separate lists for a role if a release has
// stored a name as a signal in one of them. Adding such a name to the other list would remove that signal.

/** The meaning of a field that is not simply a reading. */
export type Role =
	| "secret"
	/** Groups readings without adding to their names. */
	| "wrapper"
	/** The value of the signal that the enclosing record names. */
	| "value"
	| "unit"
	/** Describes the transport of the message: ids, counters, nonces. */
	| "envelope"
	| "latitude"
	| "longitude"
	| "accuracy";

const words = (text: string): readonly string[] => text.split(/\s+/);

/** Names are compared in the form that {@link plainName} returns. */
const NAMES: Readonly<Record<Exclude<Role, "secret">, readonly string[]>> = {
	wrapper:
		words(`data payload fields metrics sensors readings measurements records samples params result results
		body object decoded decodedpayload uplinkmessage reported telemetry properties coords sensordatavalues
		features locations geometry`),
	value: words("value values v val qty avg reading"),
	unit: words("unit units u uom unitofmeasurement"),
	envelope: words(`id seq seqno sequence sequencenumber nonce fcnt fport crc checksum mic signature version
		source src dst method mac`),
	latitude: words("lat latitude latitudei latitudee7"),
	longitude: words("lon lng long longitude longitudei longitudee7"),
	accuracy: words("acc accuracy horizontalaccuracy"),
};

const ROLES = new Map(
	Object.entries(NAMES).flatMap(([role, names]) => names.map((name) => [name, role as Role] as const)),
);

/** Names of an envelope that readings have too: a microphone's level, a distance, the temperature of a heat source. */
const READING_NAME = /^(?:mic|dst|source)$/i;

const IDENTIFIER = /(?:[_-]ids?|[a-z]I[dD]s?|[Uu]uid|[Ee]ui|EUI)$/;

/** Labels of personal data, which is never stored. */
export const PERSONAL_LABEL =
	/^(?:(?:first|last|full|given|family|patient|participant|subject)[-_ ]?name|surname|date[-_ ]?of[-_ ]?birth|birth[-_ ]?(?:date|day)|dob|(?:vor|nach)name|geburts(?:datum|tag))$/i;

/** Headers of the columns that together form a position, by field name. */
export const POSITION_COLUMNS: readonly (readonly [field: string, title: RegExp])[] = [
	["latitude", /^(?:gps[_ ])?lat(?:itude)?$/i],
	["longitude", /^(?:gps[_ ])?(?:lon|lng|long)(?:gitude|itude)?$/i],
	["altitude", /^(?:gps[_ ])?(?:alt(?:itude)?|ele(?:vation)?)$/i],
];

/** Names of beat intervals: `RR`, `R-R interval`, `PP-interval`, `rr_ms`, `rrIntervals`, `rrData`, `IBI`. */
export const BEAT_NAME =
	/^(?:(?:\w+ )?rrData|(?:r[-_ ]?ri?|nni?|ibis?|p-?pi|inter[-_ ]?beat)(?:[-_ ]?intervall?[es]?)?|(?:p-?p|beat(?:[-_ ]to[-_ ]beat)?)[-_ ]?intervals?)(?:[-_ ]?(?:values?|raw|list))?(?:[-_ ]?\(?(ms|msec|s|sec)\)?)?$/i;

/** Column names that identify a time column. */
export const TIME_NAME =
	/(^|[^a-z])(time|timestamp|ts|date|datetime|zeit|zeitstempel|uhrzeit|datum|temps|tiempo|tijd|czas|waktu|zaman|时间|時間|時刻|日時|시간|время|hora|fecha|unix|epoch|elapsed)([^a-z]|$)|timestamp|^t((_[a-z]+)?_[mun]?s)?$|^time|^onset$|^(seconds?|sekunden|(milli|micro)s(econds)?|ms|s|sec)$/i;

/** Like {@link TIME_NAME}, for a key that may be in camel case. */
export const isTimeName = (key: string): boolean => TIME_NAME.test(key.replace(/(?<=[a-z])(?=[A-Z])/g, "_"));

/** The headers of the components of a time, and the range of their values. */
export const TIME_COMPONENTS: readonly (readonly [title: RegExp, min: number, max: number])[] = [
	[/^(?:year|yr|yy(?:yy)?|jahr)$/i, 0, 2_100],
	[/^(?:month|mon?|monat)$/i, 1, 12],
	[/^(?:day|dd|tag)$/i, 1, 31],
	[/^(?:hour|hh|stunde)$/i, 0, 24],
	[/^min(?:utes?)?$/i, 0, 59],
	[/^(?:sec(?:onds?)?|ss|sekunde)$/i, 0, 60],
	[/^(?:ms(?:ec)?|milli(?:s|seconds?)?)$/i, 0, 999],
];

/** Names of times that count from a start. */
export const OFFSET_NAME = /offset|elapsed/i;

/** Names of the date from which elapsed times count. */
export const START_NAME = /start|begin|^(?:from|t0|base[-_ ]?time)$/i;

/** Keys of the time in a file of JSON Lines, best first. */
export const LINE_TIME_NAMES: readonly string[] = words("timestamp time ts datetime date");

/** Names of a record's time, most precise first. A value under one of them may also be an uptime. */
export const TIME_NAMES: readonly string[] = words("timestamp timems time ts datetime timeutc date");

/** Further names of a record's time. They have other meanings too, so the value must be a date. */
export const DATE_NAMES: readonly string[] = words(`timestampms tst dateutc utc epoch unixtime unix measuredat
	recordedat observedat sampledat startdate starttime createdat receivedat publishedat timestamps times t dt`);

/** Like {@link DATE_NAMES}, but they rank lower. */
export const LATER_DATE_NAMES: readonly string[] = words(
	"when measured recorded observed sampled samplerecorded",
);

/**
 * Names such as `reported_at` and `measurementTime`. They rank last, and their value must be a date. `updated_at` is not
 * among them, because it often dates the device's settings.
 */
export const EVENT_TIME =
	/^(?:measure?|report|read|sampl|record|observ|collect|captur|taken|event|message|upload|fix|gps|device|local|log)(?:e|ed|ing|ment|ation)?(?:at|on|date|time|datetime|timestamp)(?:utc)?$/;

/** Headers of the column that identifies a row's participant. */
export const PERSON_TITLE =
	/^(?:subject|participant|patient|proband|teilnehmer|versuchsperson)(?:[-_ ]?(?:id|n[or]|number|code))?$/i;

/** Headers that often identify a participant or a device, but can also number the rows. */
export const ID_TITLE =
	/^(?:[ps]?id|vpn?|subj|mac|(?:room|raum|person|user|athlete|player|animal|record|device|sensor|node|station)(?:[-_ ]?(?:id|n[or]|name|number|code))?)$/i;

/** Headers of a column that numbers participants or devices, and cannot be a measurement or a row number. */
export const NUMBER_TITLE =
	/^(?:id|register|i(?:sensor|device)|(?:person|user|athlete|player|animal|device|sensor|node|station)[-_ ]?(?:id|n[or]|number|index))$/i;

/** Headers of a column that can name the source of each row, such as an accelerometer or a gyroscope. */
export const STREAM_TITLE = /^(?:(?:sensor|data)[-_ ]?type|type|source|stream|location|room)$/i;

/** Headers of a column that can name where a row was measured. */
export const PLACE_TITLE = /^(?:room|location|site|host|meter|raum|standort)(?:[-_ ]?(?:id|name))?$/i;

/** Fields that name the device of a record. */
export const DEVICE_NAMES: readonly string[] = words(
	"deviceid device devicemac devicename sensorid sensor node nodeid mac",
);

/** Fields that identify the device of a record even if their value has only digits. */
export const DEVICE_IDS: readonly string[] = words(
	"deviceid sensorid nodeid stationid deveui deviceeui imei serialno serialnumber",
);

/** Names that identify a device at any depth, also as two keys, as in `device.id`. A nested serial number may be that of a part. */
export const DEVICE_FIELD = /^(?:dev|device|sensor|node|station)[-_]?(?:id|mac|eui)$/i;

/** Fields that identify the sender of a message if their value is a hardware address. */
export const ADDRESS_NAMES: readonly string[] = words("macaddress address addr id");

/** Fields that identify the sender of a message if their value is a serial number. */
export const SERIAL_NAMES: readonly string[] = words("serial sn");

/** Headers of the column that names a row's signal, in long-format tables (one row per value). */
export const SIGNAL_TITLE =
	/^(?:attribute(?:_id)?|entity_id|_field|topic|signal|channel|variable|parameter|metric|measurement|quantity|(?:(?:vital|signal|channel|variable|parameter|metric|measurement)[-_ ]?)?(?:name|type)|kanal|messgr(?:ö|oe)(?:ß|ss)e)$/i;

/** Headers of the column with the values of such a table. */
export const VALUE_TITLE = /^(?:_?val(?:ue)?|payload|reading|wert|messwert|valeur)$/i;

/** Headers of the column with the units of such a table. */
export const UNIT_TITLE =
	/^(?:(?:(?:value|measurement|result|eng(?:ineering)?)[-_ ]?)?units?(?:[-_ ]?(?:name|symbol|of[-_ ]?measure(?:ment)?))?|uom|(?:ma(?:ß|ss))?einheit(?:en)?|unités?|unidad(?:es)?)$/i;

/** Fields that name the subject of a record in a list. */
export const LABEL_NAMES: readonly string[] = words("name n sensor label title id channel address");

/** Fields that name the signal of a record that has a single value. */
export const SIGNAL_NAMES: readonly string[] = words(
	"name n sensor label type valuetype key metric variable parameter comp",
);

/** Returns the attribute type that a name implies. */
export const typeNamed = cached(findAttributeType);

const nameOf = cached((key): { plain: string; role: Role | undefined; mayBeSecret: boolean } => {
	const plain = key.toLowerCase().replace(/[-_@ ]/g, "");
	const role = ROLES.get(plain) ?? (IDENTIFIER.test(key) ? "envelope" : undefined);
	return { plain, role, mayBeSecret: isSecret(key, "") };
});

/** Returns a field name in lower case and without separators, so that `Device_ID` equals `deviceId`. */
export const plainName = (key: string): string => nameOf(key).plain;

/** Returns the role of a field, or undefined for an ordinary one. */
export function roleOf(key: string, value: unknown): Role | undefined {
	const { mayBeSecret, role } = nameOf(key);
	if (mayBeSecret && isSecret(key, value)) return "secret";
	return role === "envelope" && typeof value === "number" && READING_NAME.test(key) ? undefined : role;
}

export { isSecret };
