import { findAttributeType } from "@sensocto/protocol";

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

const IDENTIFIER = /(?:[_-]ids?|[a-z]I[dD]s?|[Uu]uid|[Ee]ui|EUI)$/;
const SECRET = /(?:pass(?:key|word|wd|phrase)|secret|(?:api|app|access|private|write|auth)key)$/;
/** These names are also used for readings, so only text counts as a secret. */
const SECRET_TEXT = /^(?:pass|pwd|psk|auth|authorization|credentials?)$|token$/;

/** Names of a record's time, most precise first. A value under one of them may also be an uptime. */
export const TIME_NAMES: readonly string[] = words("timestamp timems time ts datetime timeutc date");

/** Further names of a record's time. They have other meanings too, so the value must be a date. */
export const DATE_NAMES: readonly string[] = words(`timestampms tst dateutc utc epoch unixtime unix measuredat
	recordedat observedat sampledat startdate starttime createdat receivedat publishedat timestamps times t dt`);

/** The names that the rule `moreTimes` adds to {@link DATE_NAMES}. */
export const LATER_DATE_NAMES: readonly string[] = words(
	"when measured recorded observed sampled samplerecorded",
);

/** Fields that name the device of a record. */
export const DEVICE_NAMES: readonly string[] = words(
	"deviceid device devicemac devicename sensorid sensor node nodeid mac",
);

/** Fields that identify the device of a record even if their value has only digits. */
export const DEVICE_IDS: readonly string[] = words(
	"deviceid sensorid nodeid stationid deveui deviceeui imei serialno serialnumber",
);

/** Fields that name the subject of a record in a list. */
export const LABEL_NAMES: readonly string[] = words("name n sensor label title id channel address");

/** Fields that name the signal of a record that has a single value. */
export const SIGNAL_NAMES: readonly string[] = words(
	"name n sensor label type valuetype key metric variable parameter comp",
);

/** The names in the lists above that apply only with the rule `moreLabels`. */
export const LATER_LABELS: ReadonlySet<string> = new Set(
	words("devicemac stationid deveui deviceeui imei serialno serialnumber title comp"),
);

const CACHED = { names: 4_096, length: 64 };

/** Caches a function of a name, because every row and message repeats the same names. */
export function cached<Result>(compute: (name: string) => Result): (name: string) => Result {
	const results = new Map<string, { readonly result: Result }>();
	return (name) => {
		const entry = results.get(name);
		if (entry !== undefined) return entry.result;
		const result = compute(name);
		if (results.size >= CACHED.names) results.clear();
		if (name.length <= CACHED.length) results.set(name, { result });
		return result;
	};
}

/** Returns the attribute type that a name implies. */
export const typeNamed = cached(findAttributeType);

const nameOf = cached((key): { plain: string; role: Role | undefined; isSecretText: boolean } => {
	const plain = key.toLowerCase().replace(/[-_@ ]/g, "");
	const role = SECRET.test(plain)
		? "secret"
		: (ROLES.get(plain) ?? (IDENTIFIER.test(key) ? "envelope" : undefined));
	return { plain, role, isSecretText: SECRET_TEXT.test(plain) };
});

/** Returns a field name in lower case and without separators, so that `Device_ID` equals `deviceId`. */
export const plainName = (key: string): string => nameOf(key).plain;

/** Returns the role of a field, or undefined for an ordinary one. */
export function roleOf(key: string, value: unknown): Role | undefined {
	const { isSecretText, role } = nameOf(key);
	return isSecretText && typeof value === "string" ? "secret" : role;
}

/** Whether a field holds a credential, which must be neither stored nor shown. */
export const isSecret = (key: string, value: unknown): boolean => roleOf(key, value) === "secret";

/** Whether any field of a value, at any depth, passes a test. */
export function hasField(value: unknown, test: (key: string, value: unknown) => boolean): boolean {
	if (typeof value !== "object" || value === null) return false;
	if (Array.isArray(value)) return value.some((item) => test("", item) || hasField(item, test));
	return Object.entries(value).some(([key, member]) => test(key, member) || hasField(member, test));
}
