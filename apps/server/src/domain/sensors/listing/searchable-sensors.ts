import { type AttributeSummary, type SensorSummary, typeOfAttribute } from "@sensocto/protocol";
import { isSignalWithheld } from "../../../policy/computed-values.ts";
import { may } from "../../../policy/may.ts";
import type { Searchable, SearchResult } from "../../search/searchable.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorAudience } from "../../sensor-index/sensor-audience.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";

/** A signal that matches the search terms. */
export interface FoundSignal {
	readonly attribute_id: string;
	readonly label: string;
}

/** A sensor in search results. */
export interface FoundSensor extends SearchResult {
	readonly kind: "sensor";
	readonly sensor_type: string;
	readonly status: SensorSummary["status"];
	/** The matching signal, if the search terms match one. */
	readonly signal: FoundSignal | null;
}

/** Dependencies of {@link searchableSensors}. */
export interface SearchableSensorsContext {
	readonly audience?: Pick<SensorAudience, "candidatesFor">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup" | "values">;
	readonly ownership: Pick<Ownership, "resource">;
	/** Returns a sensor's list summary. */
	readonly summary: (record: SensorRecord) => SensorSummary;
	/** Subscribes to sensor changes other than new values. */
	readonly onChange: (listener: (record: SensorRecord) => void) => () => void;
}

/** Finds sensors by their names, ids, types, connectors and signals. */
export function searchableSensors(context: SearchableSensorsContext): Searchable<FoundSensor> {
	const { audience, onChange, ownership, registry, summary } = context;
	const summaryOf = (id: string): SensorSummary | undefined => {
		const record = registry.lookup(id);
		return record && summary(record);
	};
	return {
		kind: "sensor",
		all: () => Array.from(registry.values(), ({ id }) => id),
		onChange: (listener) => onChange(({ id }) => listener(id)),
		text: (id) => {
			const sensor = summaryOf(id);
			return (
				sensor && {
					id,
					name: sensor.sensor_name,
					signals: distinct(sensor.attributes.flatMap(wordsOf)),
					about: distinct([
						...[sensor.sensor_type, sensor.connector_id, sensor.connector_name],
						// "real" is the default, so it is not useful as a search term.
						...(sensor.provenance === "real" ? [] : [sensor.provenance]),
					]),
				}
			);
		},
		candidatesFor: (who) => audience?.candidatesFor(who) ?? null,
		isVisibleTo: (who, id) => may(who, "see", ownership.resource(id)),
		show: (id, matches) => {
			const sensor = summaryOf(id);
			if (sensor === undefined) return undefined;
			const listed = sensor.attributes.filter(
				({ attribute_id, last_value }) =>
					!isSignalWithheld(ownership.resource(id), attribute_id, last_value?.timestamp),
			);
			const terms = Object.keys(matches).filter((term) =>
				matches[term]?.every((field) => field === "signals"),
			);
			const isUnlisted = (term: string): boolean => signalOf(listed, [term]) === null;
			if (listed.length < sensor.attributes.length && terms.some(isUnlisted)) return undefined;
			return {
				kind: "sensor",
				id,
				title: sensor.sensor_name,
				path: `/sensors/${encodeURIComponent(id)}`,
				sensor_type: sensor.sensor_type,
				status: sensor.status,
				signal: signalOf(listed, terms),
			};
		},
	};
}

/** Removes duplicate words, because indexing time grows with the number of words. */
const distinct = (texts: readonly string[]): string =>
	[...new Set(texts.flatMap((text) => text.toLowerCase().split(" ")))].join(" ");

/** Returns the search terms for a signal, such as "heart rate", "heartrate" and "HR". */
function wordsOf(attribute: AttributeSummary): string[] {
	const { title, type } = typeOfAttribute(attribute);
	return [attribute.display_name ?? "", title, attribute.attribute_id, type].filter(Boolean);
}

/** Returns the signal that matches the search terms, or null if they match only the sensor itself. */
function signalOf(attributes: readonly AttributeSummary[], terms: readonly string[]): FoundSignal | null {
	const named = attributes.find((attribute) => {
		const text = wordsOf(attribute).join(" ").toLowerCase();
		return terms.length > 0 && terms.every((term) => text.includes(term));
	});
	return named === undefined ? null : { attribute_id: named.attribute_id, label: wordsOf(named)[0]! };
}
