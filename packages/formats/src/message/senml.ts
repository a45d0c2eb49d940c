import {
	inferAttributeType,
	isRecord,
	type JsonRecord,
	LIMITS,
	roundedTimestamp,
	unitSymbol,
} from "@sensocto/protocol";
import { isSecret } from "../recipe/names.ts";
import type { Readings } from "./readings.ts";
import type { SensorReadings } from "./sensor-readings.ts";
import { SignalNames } from "./signal-names.ts";

/** Times below this many seconds are relative to the present (RFC 8428, section 4.5.3). */
export const ABSOLUTE_S = 2 ** 28;

/** SenML's own names for units. */
const UNITS = new Map([
	["%EL", "%"],
	["/", "ratio"],
	["lat", "°"],
	["lon", "°"],
]);

const LABELS = /^(?:b[ntuvs]|bver|[nuvst]|v[sbd]|ut)$/;

/** Whether a value has only the labels of a SenML record. */
export const isSenmlRecord = (value: unknown): value is JsonRecord =>
	isRecord(value) && Object.keys(value).every((key) => LABELS.test(key));

/** Whether a document is a SenML pack (RFC 8428). */
export function isSenml(value: unknown): value is JsonRecord[] {
	return (
		Array.isArray(value) &&
		value.every(isSenmlRecord) &&
		value.some(({ bn, n }) => typeof (bn ?? n) === "string")
	);
}

/**
 * Reads a SenML pack. A signal is named by `n`, and also by the base name if the pack has several.
 *
 * @param timestampOf Converts a time in ms to the form that the readings get.
 */
export function readSenml(
	pack: readonly JsonRecord[],
	sensor: SensorReadings,
	message: Readings,
	timestampOf = roundedTimestamp,
): void {
	const baseNames = new Set(pack.flatMap(({ bn }) => (typeof bn === "string" ? bn : [])));
	const base: JsonRecord = {};
	const [names, claimed] = [new SignalNames(sensor), new Map<string, string>()];
	for (const [index, record] of pack.entries()) {
		for (const key of ["bn", "bt", "bu", "bv", "bs"]) base[key] = record[key] ?? base[key];
		const own = text(record.n);
		const full = text(base.bn) + own;
		const short = own === "" || baseNames.size > 1 ? full : own;
		const name = claimed.get(full) ?? names.claim({ path: full, hasTag: full !== short }, short, full);
		claimed.set(full, name);
		const seconds = sum(base.bt, record.t);
		const time = seconds >= ABSOLUTE_S ? seconds * 1_000 : message.arrived + seconds * 1_000;
		const stated = text(record.u ?? base.bu);
		const unit = UNITS.get(stated) ?? (unitSymbol(stated) || undefined);
		const value =
			typeof record.v === "number"
				? sum(base.bv, record.v)
				: (record.v ?? record.vb ?? record.vs ?? record.vd);
		if (isSecret(name, value)) {
			message.skip("ignored", { parent: undefined, key: index });
			continue;
		}
		const implied = inferAttributeType(name.split(/[:/]/).at(-1)!);
		const type = name !== own && implied !== "numeric" ? implied : undefined;
		if (value !== undefined) sensor.add({ name, unit, type }, value, timestampOf(time));
		if (typeof record.s === "number")
			sensor.add({ name: `${name}_sum` }, sum(base.bs, record.s), timestampOf(time));
	}
}

const text = (value: unknown): string =>
	typeof value === "string" ? value.slice(0, LIMITS.nameLength).toWellFormed() : "";

const sum = (base: unknown, own: unknown): number =>
	(typeof base === "number" ? base : 0) + (typeof own === "number" ? own : 0);
