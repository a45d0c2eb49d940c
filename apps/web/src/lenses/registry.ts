import type { AttributeType, SensorSummary } from "@sensocto/protocol";
import type { Component } from "svelte";
import { primaryAttribute } from "../charts/readout/primary-attribute.ts";
import type { LensEntry } from "../tiles/lens-entry.ts";
import { bodySignals, peopleOf } from "./people/people-of.ts";

/** Props of a lens that has its own component. */
export interface LensProps {
	entries: readonly LensEntry[];
	/** All sensors of the lobby or room, including those without a signal in this lens. */
	sensors: readonly SensorSummary[];
}

/** A view of one kind of data over many sensors. */
export interface Lens {
	/** URL path segment, as in `/lobby/<id>`. */
	id: string;
	/** Heading, such as "Heart rate". */
	title: string;
	/** Short label on the chip (the button that selects the lens), such as "HRV". */
	label: string;
	/** Alternative URL path segments for this lens. */
	aliases?: readonly string[];
	/** Whether the lens shows an attribute of this type. */
	takes(type: AttributeType): boolean;
	/** Selects the entries from all sensors, for lenses that do not select by attribute type. */
	choose?(sensors: readonly SensorSummary[]): LensEntry[];
	/** `grid`: tiles; `strips`: wide strips on ECG paper; `own`: the component returned by `load`. */
	layout: "grid" | "strips" | "own";
	/** Height of the plots, in CSS pixels. Defaults to 120. */
	plotHeight?: number;
	/** A warning shown above the lens. */
	note?: string;
	/** Text shown when the lens has no entries, in place of the default "No sensor sends ...". */
	empty?: string;
	load?: () => Promise<{ default: Component<LensProps> }>;
}

const NOT_MEDICAL = "Not a medical device. Shows what sensors send; do not use it to judge anyone's health.";

const own = import.meta.glob<{ default: Component<LensProps> }>("./*/*-lens.svelte");

/** Creates a lens for the attribute types whose catalogue entry refers to it. */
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

/** Creates a lens that shows sensors or people, regardless of attribute type. */
function sensorLens(id: string, title: string, empty: string, choose: NonNullable<Lens["choose"]>): Lens {
	return { id, title, label: title, takes: () => false, choose, ...ownLayout(id, empty) };
}

function principals(sensors: readonly SensorSummary[]): LensEntry[] {
	return sensors.flatMap((sensor) => {
		const principal = primaryAttribute(sensor);
		return principal ? [{ sensorId: sensor.sensor_id, attributeId: principal.attribute_id }] : [];
	});
}

/** All lenses of the lobby and rooms, in the order in which they are offered. */
export const LENSES: readonly Lens[] = [
	sensorLens("people", "People", "No sensor is sending heart or breathing signals.", (sensors) =>
		peopleOf(sensors).map(({ lead }) => lead),
	),
	catalogueLens("respiration", "Breathing", "Breathing", {
		aliases: ["breathing"],
		...ownLayout("respiration", "No sensor is sending a breathing signal."),
	}),
	catalogueLens("heartrate", "Heart rate", "Heart rate"),
	catalogueLens("ecg", "ECG", "ECG", {
		layout: "strips",
		note: NOT_MEDICAL,
		empty: "No sensor is sending an ECG.",
	}),
	catalogueLens("hrv", "Heart rate variability", "HRV", {
		note: NOT_MEDICAL,
		...ownLayout("hrv", "No sensor is sending heart rate variability."),
	}),
	sensorLens("graph", "Graph", "No sensor is sending heart or breathing signals.", (sensors) =>
		bodySignals(sensors),
	),
	sensorLens("favorites", "Favourites", "There are no sensors to add to your favourites yet.", principals),
	catalogueLens("spo2", "Blood oxygen", "SpO₂", { note: NOT_MEDICAL }),
	catalogueLens("motion", "Motion", "Motion", { aliases: ["imu"] }),
	catalogueLens("skeleton", "Body pose", "Pose", { aliases: ["pose"], plotHeight: 220 }),
	catalogueLens("location", "Map", "Map", ownLayout("location", "No sensor is sending its position.")),
	catalogueLens("environment", "Environment", "Environment"),
	catalogueLens("marine", "Water", "Water"),
	catalogueLens("gaze", "Eyes", "Eyes"),
	catalogueLens("host", "Computers", "Computers"),
	catalogueLens("battery", "Batteries", "Battery"),
];

/** Finds a lens by its id or an alias. */
export function findLens(name: string): Lens | undefined {
	return LENSES.find((lens) => lens.id === name || lens.aliases?.includes(name) === true);
}

function ownLayout(id: string, empty: string): Pick<Lens, "layout" | "empty"> & Pick<Partial<Lens>, "load"> {
	const load = own[`./${id}/${id}-lens.svelte`];
	return load === undefined ? { layout: "grid", empty } : { layout: "own", load, empty };
}
