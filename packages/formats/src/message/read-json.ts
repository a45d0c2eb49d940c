import { isRecord, type JsonPath, type JsonRecord, valueAt } from "@sensocto/protocol";
import { recipeSchema } from "@sensocto/protocol/schemas";
import { type AppliedRow, apply, choosesRows } from "../recipe/apply.ts";
import { type Vendor, vendorOf } from "../recipe/apply-vendor.ts";
import { isSecret, roleOf } from "../recipe/names.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { columnOf } from "../recording/recipe-fields.ts";
import { findVaryingTime } from "../table/record-times.ts";
import { Flattener, type Scope } from "./flatten.ts";
import { checkRows, unreadable } from "./payload-limits.ts";
import { namedQuantity, withPlainName, withPlainValue } from "./quantity-names.ts";
import type { Readings } from "./readings.ts";
import { deviceKeys, isId, labelKeys, labelsOf, senderKeys, signalKey } from "./record-labels.ts";
import { mayBeTag } from "./record-tags.ts";
import { findTime, readDateOrLocal } from "./record-time.ts";
import { layoutOf, type RowLayout } from "./row-layout.ts";
import { isSenml, readSenml } from "./senml.ts";
import type { SensorReadings } from "./sensor-readings.ts";
import { join } from "./signal-names.ts";
import { suggest } from "./suggest.ts";

/** The destination of a message. */
export interface Target {
	/** The sensor that the URL or topic names. Empty if the message must name its device. */
	readonly sensorId: string;
	/** The recipe for messages that no recipe recognises by their content. */
	readonly vendor?: Vendor | undefined;
	/** Whether the sensor is the device that the message names. */
	readonly isDevice?: boolean;
}

/** Number of the fields of a row that are compared with the names of its signals. */
const MAX_TAGS = 4;

type Place = "message" | "row";

/** Whether a row is an object other than a measurement in the channel's own format. */
const needsInterpreting = (row: unknown): row is JsonRecord =>
	isRecord(row) && row.attribute_id === undefined;

/** Reads a JSON document, or the rows of a table, and assigns its records to sensors. */
export class JsonReader {
	readonly #message: Readings;
	readonly #target: Target;
	readonly #flattener: Flattener;
	#hasStoredDevice = false;

	constructor(message: Readings, target: Target) {
		this.#message = message;
		this.#target = target;
		this.#flattener = new Flattener(message);
	}

	/** Reads an object or a list. @throws SensoctoError `unreadable_data` */
	document(value: unknown): void {
		if (isSenml(value)) readSenml(value, this.#sensor, this.#message);
		else if (Array.isArray(value)) this.rows(value);
		else if (isRecord(value) && isRecord(value.columns) && value.t0 !== undefined)
			this.#sensor.addColumns(value);
		else if (isRecord(value) || choosesRows(this.#sensor.recipe)) this.#read(value, false);
		else throw unreadable(`a single ${typeof value} without a name`);
	}

	/** Reads a list of records. In a table, an invalid time rejects its row. */
	rows(rows: readonly unknown[], isTable = false): void {
		if (rows.length === 0) throw unreadable("no value");
		this.#read(rows, isTable);
	}

	/** Reads the payload of a topic that names one signal, or one group of signals. */
	value(name: string, payload: unknown): void {
		const { recipe } = this.#sensor;
		const isDivisible = typeof payload === "object" || (typeof payload === "string" && recipe.rows?.split);
		if (!isDivisible || isSecret(name, payload) || !choosesRows(recipe)) return this.#named(name, payload);
		const { rest, rows } = this.#apply(payload);
		// The signals keep the topic's name as long as the recipe leaves the structure as it is.
		const keepsName = typeof payload === "object" && !recipe.rows?.path && !recipe.rows?.name_field;
		this.#applied(
			rows.map((row) => (keepsName ? { ...row, record: { [name]: row.record } } : row)),
			"row",
			false,
		);
		if (rest !== undefined) this.#named(name, rest);
	}

	#named(name: string, payload: unknown): void {
		const scope = { ...this.#flattener.scope(this.#sensor), vendor: this.#target.vendor };
		if (!isRecord(payload) || payload.timestamp === undefined)
			return this.#flattener.topic(name, payload, scope);
		const { timestamp, ...value } = payload;
		this.#flattener.topic(name, value, {
			...scope,
			time: this.#flattener.timeOf({ timestamp }, scope, "message").time,
		});
	}

	get #sensor(): SensorReadings {
		return this.#message.sensor(this.#target.sensorId);
	}

	#read(document: unknown, isTable: boolean): void {
		const place = Array.isArray(document) ? "row" : "message";
		const listed = (value: unknown): unknown[] =>
			Array.isArray(value) ? value.filter((row) => row !== undefined) : [value];
		if (this.#sensor.isNew) this.#suggest(document, place, isTable);
		if (!choosesRows(this.#sensor.recipe)) return this.#records(listed(document), place, isTable);
		const { rest, rows } = this.#apply(document);
		this.#applied(rows, place, isTable);
		if (rest !== undefined) this.#records(listed(rest), place, isTable);
	}

	/** Completes the recipe of a new sensor from its first message, unless a vendor's recipe describes the message. */
	#suggest(document: unknown, place: Place, isTable: boolean): void {
		const sensor = this.#sensor;
		const { arrived, isGuessed } = this.#message;
		const first: unknown = Array.isArray(document) ? document[0] : document;
		sensor.isNew = false;
		if (!needsInterpreting(first) || (vendorOf(first) ?? this.#target.vendor)) return;
		// Such a message may feed only other sensors, which would leave none to store the recipe.
		if (senderKeys(first, isGuessed).length > 0) return;
		const { time } = findTime(first, arrived, place);
		// A date without separators, such as 20270115050000, is centuries away as a Unix time.
		const hasTime = typeof time === "number" ? time < 2 * arrived : time !== undefined;
		const varying = isTable ? this.#varyingTime(document as JsonRecord[]) : undefined;
		const suggested = suggest({ arrived, document, hasTime: hasTime || varying !== undefined });
		const recipe = { ...sensor.recipe, ...suggested, ...(varying && { time: varying }) };
		// JSON escapes the characters that the database cannot store.
		if (
			choosesRows(recipe) &&
			recipeSchema.safeParse(recipe).success &&
			!JSON.stringify(recipe).includes("\\u")
		)
			sensor.recipe = recipe;
	}

	/** Returns the time of a table whose conventional time column is constant. */
	#varyingTime(rows: readonly JsonRecord[]): Recipe["time"] {
		const { arrived } = this.#message;
		const { time: first } = findTime(rows[0]!, arrived, "row");
		if (first === undefined || rows.some((row) => findTime(row, arrived, "row").time !== first))
			return undefined;
		const time = findVaryingTime(rows, arrived);
		if (rows.length === 1 || time === undefined) return undefined;
		const unit = time.format === "elapsed" ? ` in ${time.unit}` : "";
		this.#message.note(
			`The first time column is constant, so ${time.fields!.join(" and ")} was read as the time${unit}.`,
		);
		return time;
	}

	#apply(document: unknown): ReturnType<typeof apply> {
		const sensor = this.#sensor;
		const { arrived, topic } = this.#message;
		sensor.isDivided = true;
		// A sensor that only passes rows on stays online. One with a device of its own must show when that is silent.
		sensor.isHeartbeat ||= sensor.recipe.sensor?.own === undefined;
		return apply(sensor.recipe, document, {
			arrived,
			previous: () => sensor.newestTime(Object.keys(sensor.recipe.columns ?? {})),
			topic,
			checkRows,
			isSecret,
			misfit: (field, problem) => sensor.misfit(field, problem),
		});
	}

	#applied(rows: readonly AppliedRow[], place: Place, isTable: boolean): void {
		const { rowTime } = this.#message;
		this.#records(
			rows.map(({ record }) => record),
			place,
			isTable,
			rows,
		);
		this.#message.rowTime = rowTime;
	}

	/** Returns the sensor that the recipe chooses for a row, or undefined if the row's content decides. */
	#chosenSensor(device: AppliedRow["device"]): SensorReadings | undefined {
		const own = this.#sensor;
		if (device === undefined) return this.#target.isDevice ? own : undefined;
		const sensor =
			device === null
				? this.#message.sensor(own.recipe.sensor?.id ?? own.id)
				: this.#message.device(own.id, device);
		if (sensor !== own) sensor.parent = own;
		return sensor;
	}

	/** Passes a record on to the recipe of its device, if that chooses rows. Returns whether it did. */
	#delegates(record: JsonRecord, sensor: SensorReadings, vendor?: Vendor): boolean {
		if (this.#target.isDevice || sensor.id === this.#target.sensorId || !choosesRows(sensor.recipe))
			return false;
		new JsonReader(this.#message, { sensorId: sensor.id, vendor, isDevice: true }).document(record);
		return true;
	}

	/** @param applied What the recipe has chosen for each row. */
	#records(rows: readonly unknown[], place: Place, isTable: boolean, applied?: readonly AppliedRow[]): void {
		const { arrived, isGuessed, rowTime } = this.#message;
		const { recipe } = this.#sensor;
		const records = rows.filter(needsInterpreting);
		const labelsFor = labelKeys(records, arrived, true);
		const keysOf = (row: JsonRecord) => (place === "message" ? senderKeys(row, isGuessed) : deviceKeys(row));
		const isFlat = applied !== undefined && recipe.rows?.path !== undefined;
		const tags = this.#flattener
			.tagsOf(records, (row) => [...keysOf(row), ...labelsFor(row)], applied)
			.filter((key) => !this.#sensor.skips(key));
		let devices: Set<string> | undefined;
		const isAlone = (): boolean => {
			devices ??= new Set(records.map((row) => labelsOf(row, keysOf(row)).join("/")));
			return devices.size === 1;
		};
		let layout: RowLayout | undefined;
		for (const [index, row] of rows.entries()) {
			if (!needsInterpreting(row)) {
				this.#sensor.addMeasurement(row);
				continue;
			}
			const path = place === "row" ? { parent: undefined, key: index } : undefined;
			const { device, time = rowTime } = applied?.[index] ?? {};
			const chosen = this.#chosenSensor(device);
			this.#message.rowTime = time;
			const vendor = isFlat ? undefined : (vendorOf(row) ?? this.#target.vendor);
			if (vendor !== undefined) {
				this.#withVendor(row, path, vendor, chosen);
				continue;
			}
			if (layout?.(row)) continue;
			const keys = device === undefined ? keysOf(row) : [];
			const sensor = chosen ?? (keys.length === 0 ? this.#sensor : this.#sensorOf(row, keys, isAlone()));
			if (this.#delegates(row, sensor)) continue;
			const scope = { ...this.#flattener.scope(sensor, path), isStrict: isTable };
			// The addressed sensor stores the name of its device, by which later messages are told apart.
			if (
				keys.length > 0 &&
				chosen === undefined &&
				sensor.id === this.#target.sensorId &&
				!this.#hasStoredDevice
			) {
				for (const key of keys) this.#flattener.member(key, row[key], scope);
				this.#hasStoredDevice = true;
			}
			const before = sensor.readings.length;
			const labels = withTags(row, tags, labelsFor(row), keys, sensor);
			const mayBeNamed = place === "row";
			const plain = mayBeNamed ? withPlainName(row) : row;
			const quantity = mayBeNamed ? namedQuantity(plain, false) : undefined;
			if (
				quantity !== undefined &&
				signalKey(row) === undefined &&
				!quantity.nameKeys.some((key) => keys.includes(key))
			) {
				const named = [...new Set([...labels, ...quantity.nameKeys])];
				this.#flattener.record(withPlainValue(plain, quantity), scope, { place, labels: named, used: keys });
				continue;
			}
			this.#flattener.record(row, scope, { place, labels, used: keys });
			if (place === "row" && keys.length === 0 && applied === undefined && sensor.keepsNumbers)
				layout = layoutOf(row, sensor, sensor.readings.slice(before), arrived);
		}
	}

	/**
	 * Returns the sensor for a record that names its device. The first device that sends alone is the addressed sensor
	 * itself. Every other device gets a sensor of its own.
	 */
	#sensorOf(record: JsonRecord, keys: readonly string[], isAlone: boolean): SensorReadings {
		const { sensorId } = this.#target;
		const device = labelsOf(record, keys).join("/");
		const child = `${sensorId}/${device}`;
		const hasSensor = (): boolean => Object.keys(record).some((key) => this.#message.known(child, key));
		const isOwn = this.#isStoredDevice(record, keys) ?? (isAlone && !hasSensor());
		return isOwn ? this.#sensor : this.#message.device(sensorId, device);
	}

	/** Whether the addressed sensor has stored the identity of this device. Undefined if it has stored none. */
	#isStoredDevice(record: JsonRecord, keys: readonly string[]): boolean | undefined {
		const stored = keys.map((key) => this.#message.known(this.#target.sensorId, key)?.last?.payload ?? null);
		if (stored.every((value) => value === null)) return undefined;
		// An id such as "0042" was stored as a number.
		return keys.every((key, k) => {
			const sent = String(at(record, key));
			return stored[k] === (typeof stored[k] === "number" ? Number.parseFloat(sent) : sent);
		});
	}

	#withVendor(record: JsonRecord, path: JsonPath, vendor: Vendor, chosen: SensorReadings | undefined): void {
		const { sensorId } = this.#target;
		const key = vendor.sensor?.keys_of;
		if (key !== undefined) {
			const single = { ...vendor, sensor: { name_field: vendor.sensor!.name_field } };
			const devices = isRecord(record[key]) ? Object.entries(record[key]) : [];
			for (const [device, body] of devices) {
				const inner = { parent: { parent: path, key }, key: device };
				if (isRecord(body)) this.#body(body, inner, single, this.#message.device(sensorId, device));
				else this.#message.skip("unread", inner, body);
			}
			return;
		}
		const keys = (vendor.sensor?.fields ?? []).filter((key) => isId(at(record, key)));
		const device = keys.map((key) => at(record, key)).join("/");
		// A sensor that has always stored this device's messages keeps receiving them.
		const isOwn = device === "" || this.#isStoredDevice(record, keys) === true;
		this.#body(
			record,
			path,
			vendor,
			chosen ?? (isOwn ? this.#sensor : this.#message.device(sensorId, device)),
		);
	}

	#body(record: JsonRecord, path: JsonPath, vendor: Vendor, sensor: SensorReadings): void {
		if (this.#delegates(record, sensor, vendor)) return;
		const { arrived } = this.#message;
		const { first_of: timeFields } = vendor.time ?? {};
		const name = vendor.sensor?.name_field && at(record, vendor.sensor.name_field);
		if (typeof name === "string" && name !== "") sensor.name = name;
		const time = timeFields
			?.map((key) => readDateOrLocal(at(record, key), arrived))
			.find((each) => each !== undefined);
		const scope: Scope = { ...this.#flattener.scope(sensor, path), vendor, time };
		if (vendor.rows === undefined)
			return this.#flattener.record(record, scope, { place: timeFields ? "body" : "message" });

		const keys = vendor.rows.path.split(".");
		const root = valueAt(record, keys);
		for (const [key, value] of Object.entries(record)) {
			const isStructured = this.#message.known(this.#target.sensorId, key)?.type.shape === "structured";
			if (isStructured) this.#sensor.add({ name: key }, value, time);
			else if (!isRecord(root)) this.#message.skip("unread", { parent: path, key }, value);
			else if (key !== keys[0]) this.#message.skip("ignored", { parent: path, key });
		}
		if (!isRecord(root)) return;
		const rootPath = keys.reduce<JsonPath>((parent, key) => ({ parent, key }), path);
		this.#flattener.record(root, { ...scope, path: rootPath }, { place: timeFields ? "body" : "nested" });
	}
}

/** Returns the fields that name a row. A row that arrives alone keeps the signals that it had in a list. */
function withTags(
	row: JsonRecord,
	tags: readonly string[],
	labels: readonly string[],
	deviceKeys: readonly string[],
	{ recipe }: SensorReadings,
): readonly string[] {
	if (tags.length > 0) return [...tags.filter((key) => key in row), ...labels];
	const keys = Object.keys(row);
	const hasSignal = (tag: string): boolean => {
		const name = labelsOf(row, [tag, ...labels]).reduce(join, "");
		const nameOf = (key: string): string => (roleOf(key, row[key]) === "value" ? name : join(name, key));
		const names = keys.flatMap((key) => (key !== tag && columnOf(recipe, nameOf(key)) ? nameOf(key) : []));
		// A signal with a recorded source finds its field without a label.
		return names.length > 0 && !Object.values(recipe.sources ?? {}).includes(names[0]!);
	};
	const isOpen = (key: string): boolean =>
		mayBeTag(row, key) && !labels.includes(key) && !deviceKeys.includes(key);
	const tag = keys.filter(isOpen).slice(0, MAX_TAGS).find(hasSignal);
	return tag === undefined ? labels : [tag, ...labels];
}

const at = (record: JsonRecord, path: string): unknown => valueAt(record, path.split("."));
