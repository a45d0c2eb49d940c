import type { AttributeType, SensorSummary } from "@sensocto/protocol";
import type { Component } from "svelte";
import { principalAttribute } from "../tiles/principal.ts";
import { bodySignals, peopleOf } from "./people/people-of.ts";

/** One signal of a sensor, as a lens shows it. */
export interface LensEntry {
	sensorId: string;
	attributeId: string;
	/** Another source of the same, shown as a detail. */
	also?: LensEntry;
}

/** Props of a lens with a component of its own. */
export interface LensProps {
	entries: readonly LensEntry[];
	/** Every sensor of the lobby or room, whether or not the lens takes one of its signals. */
	sensors: readonly SensorSummary[];
}

/** A view of one kind of data over many sensors. */
export interface Lens {
	/** Name in the address, `/lobby/<id>`. */
	id: string;
	/** Heading, "Heart rate". */
	title: string;
	/** Short word on the chip, "Heart". */
	label: string;
	/** Other names in the address that mean this lens. */
	aliases?: readonly string[];
	/** Whether the lens shows an attribute of this type. */
	takes(type: AttributeType): boolean;
	/** Chooses the entries out of all sensors, where the type of a signal does not decide. */
	choose?(sensors: readonly SensorSummary[]): LensEntry[];
	/** Whether the chip leaves out the number of entries: the lens itself decides which of them it shows. */
	isUncounted?: true;
	/** `grid`: tiles; `strips`: wide strips on millimetre paper; `own`: the component of `load`. */
	layout: "grid" | "strips" | "own";
	/** Height of the plots, CSS pixels; 120 when absent. */
	plotHeight?: number;
	/** A caution shown above the lens. */
	note?: string;
	/** Why nothing fits the lens, where no sensor sending its kind of signal is not all. */
	empty?: string;
	load?: () => Promise<{ default: Component<LensProps> }>;
}

const NOT_MEDICAL = "Not a medical device. Shows what sensors send; do not use it to judge anyone's health.";

const own = import.meta.glob<{ default: Component<LensProps> }>("./*/*-lens.svelte");

/** A lens that shows the types whose catalogue entry names it. */
function catalogueLens(
	id: string,
	title: string,
	label: string,
	more: Partial<Omit<Lens, "id" | "title" | "label">> = {},
): Lens {
	return {
		id,
		title,
		label,
		takes: (type) => type.lens === id,
		layout: "grid",
		...more,
	};
}

/** A lens over sensors or people, whatever their signals. */
function sensorLens(
	id: string,
	title: string,
	empty: string,
	choose: NonNullable<Lens["choose"]>,
	isUncounted?: true,
): Lens {
	const more = isUncounted && { isUncounted };
	return { id, title, label: title, takes: () => false, choose, ...more, ...ownLayout(id, empty) };
}

function principals(sensors: readonly SensorSummary[]): LensEntry[] {
	return sensors.flatMap((sensor) => {
		const principal = principalAttribute(sensor);
		return principal ? [{ sensorId: sensor.sensor_id, attributeId: principal.attribute_id }] : [];
	});
}

/** Every lens of lobby and rooms, in the order of their chips; phones show the first two. */
export const LENSES: readonly Lens[] = [
	sensorLens("people", "People", "No sensor measures a heart or a breath at present.", (sensors) =>
		peopleOf(sensors).map(({ lead }) => lead),
	),
	catalogueLens("respiration", "Breathing", "Breathing", {
		aliases: ["breathing"],
		...ownLayout("respiration", "No sensor sends breathing at present."),
	}),
	catalogueLens("heartrate", "Heart rate", "Heart"),
	catalogueLens("ecg", "ECG", "ECG", {
		layout: "strips",
		note: NOT_MEDICAL,
		empty: "No sensor sends an ECG at present.",
	}),
	catalogueLens("hrv", "Heart rate variability", "HRV", {
		note: NOT_MEDICAL,
		...ownLayout("hrv", "No sensor sends heart rate variability at present."),
	}),
	sensorLens(
		"graph",
		"Graph",
		"No sensor measures a heart or a breath at present.",
		(sensors) => bodySignals(sensors),
		true,
	),
	sensorLens("favorites", "Favourites", "There are no sensors to star yet.", principals, true),
	catalogueLens("spo2", "Blood oxygen", "SpO₂", { note: NOT_MEDICAL }),
	catalogueLens("motion", "Motion", "Motion", { aliases: ["imu"] }),
	catalogueLens("skeleton", "Body pose", "Pose", { aliases: ["pose"], plotHeight: 220 }),
	catalogueLens("location", "Map", "Map", ownLayout("location", "No sensor sends its position at present.")),
	catalogueLens("environment", "Environment", "Environment"),
	catalogueLens("marine", "Water", "Water"),
	catalogueLens("gaze", "Eyes", "Eyes"),
	catalogueLens("host", "Computers", "Computers"),
	catalogueLens("battery", "Batteries", "Battery"),
];

/** Finds a lens by its name in the address or an alias. */
export function findLens(name: string): Lens | undefined {
	return LENSES.find((lens) => lens.id === name || lens.aliases?.includes(name) === true);
}

function ownLayout(id: string, empty: string): Pick<Lens, "layout" | "empty"> & Pick<Partial<Lens>, "load"> {
	const load = own[`./${id}/${id}-lens.svelte`];
	return load === undefined ? { layout: "grid", empty } : { layout: "own", load, empty };
}
