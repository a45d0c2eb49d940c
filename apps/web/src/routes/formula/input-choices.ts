import { inputNamesOf } from "@sensocto/formulas";
import type { AttributeSummary, SensorSummary } from "@sensocto/protocol";
import { catalogued } from "../../charts/readout/primary-attribute.ts";
import { isSwitch } from "../../charts/readout/slow-signal.ts";
import type { InputSignal } from "../../features/formulas/formula-text.ts";
import { signalChoices } from "../../features/viewer/menu/signal-choice.ts";

/** A signal or a vector's field that can be an input. */
export interface InputChoice {
	readonly signal: InputSignal;
	readonly sensorName: string;
	readonly label: string;
}

/** Returns the numbers and switches whose names contain every search word. A formula cannot be an input. */
export function inputChoices(sensors: readonly SensorSummary[], search: string): InputChoice[] {
	const words = search.toLowerCase().split(/\s+/);
	const measured = sensors.filter(({ formula_id }) => formula_id === undefined);
	return measured.flatMap(choicesOf).filter(({ label, sensorName, signal }) => {
		const text = [sensorName, label, signal.sensor_id, signal.attribute_id].join(" ").toLowerCase();
		return words.every((word) => text.includes(word));
	});
}

function choicesOf(sensor: SensorSummary): InputChoice[] {
	const attributes = new Map(sensor.attributes.map((attribute) => [attribute.attribute_id, attribute]));
	return signalChoices([sensor], "", new Set()).flatMap(({ attributeId, label, name, sensorId }) =>
		fieldsOf(attributes.get(attributeId)).map((field) => ({
			signal: { sensor_id: sensorId, attribute_id: attributeId, field },
			sensorName: name,
			label: field === null ? label : `${label} · ${field}`,
		})),
	);
}

/** Returns a vector's fields, or null for a signal that is used whole. */
function fieldsOf(attribute: AttributeSummary | undefined): (string | null)[] {
	if (attribute === undefined) return [];
	const { fields, shape } = catalogued(attribute);
	if (shape === "structured") return isSwitch(attribute) ? [null] : [];
	return fields.length > 1 ? fields.map(({ name }) => name) : [null];
}

/** Returns a valid name for an input that is not in `taken`. The sensor's name distinguishes equal signals. */
export function proposeName({ sensorName, signal }: InputChoice, taken: ReadonlySet<string>): string {
	const own = signal.field ?? signal.attribute_id;
	const names = [own, `${sensorName}_${own}`].map(asName);
	const isFree = (name: string): boolean => inputNamesOf(name)[0] === name && !taken.has(name);
	const stem = names.find((name) => inputNamesOf(name)[0] === name) ?? "x";
	let name = names.find(isFree) ?? stem;
	for (let number = 2; !isFree(name); number++) name = `${stem}_${number}`;
	return name;
}

const asName = (text: string): string => (text.toLowerCase().match(/[\p{L}\p{M}\d]+/gu) ?? []).join("_");
