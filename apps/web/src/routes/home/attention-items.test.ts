import type { SensorSummary } from "@sensocto/protocol";
import type { Threshold } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import type { Concern } from "../../tiles/attention-list.ts";
import { attentionItems } from "./attention-items.ts";

function threshold(name: string, status: object, more: object = {}): Threshold {
	const signal = { id: name, sensor_id: name, sensor_name: name, attribute_id: "level" };
	const settings = { offline: true, no_data_s: null, failure: null, alarm: null };
	return { ...signal, ...settings, status: { cause: null, reason: null, ...status }, ...more } as Threshold;
}

const concern = (sensorId: string, kind: Concern["kind"]): Concern => ({
	sensorId,
	kind,
	key: kind + sensorId,
	text: `${sensorId}, ${kind}`,
});
const texts = (thresholds: Threshold[], concerns: Concern[] = []) =>
	attentionItems(thresholds, concerns, () => undefined).map(({ text }) => text);
const OVERDUE = { state: "cannot_check", reason: "overdue" };

it("lists alarms first, also acknowledged ones, and a silent sensor only once", () => {
	const alarm = { cause: "offline", acknowledged: true, ended_at: null };
	const thresholds = [
		threshold("Well", { state: "ok" }, { failure: { at: "" } }),
		threshold("Tank", OVERDUE),
		threshold("Pump", { state: "firing", cause: "offline" }, { alarm }),
	];
	expect(
		texts(thresholds, [concern("Pump", "offline"), concern("Pump", "battery"), concern("Shed", "stale")]),
	).toEqual([
		"Sensor went offline: Pump",
		"Cannot check: Level of Tank",
		"Notification failed: Level of Well",
		"Shed, stale",
		"Pump, battery",
	]);
});

it("leaves out a silence that the user ignores, but never suspended limits", () => {
	const never = { offline: false, stopped_arriving: "never" };
	const suspended = { state: "cannot_check", reason: "other_unit" };
	expect(texts([threshold("Tank", OVERDUE, never), threshold("Kiln", suspended, never)])).toEqual([
		"Cannot check: Level of Kiln",
	]);
});

it("gives a device that was switched off one line, which names the rest", () => {
	const seenAt: Record<string, number> = { EEG: 0, EMG: 900, Markers: 2_000, Earlier: -600_000 };
	const sensorOf = (id: string) =>
		({
			sensor_name: id,
			connector_id: id in seenAt ? "amplifier" : id,
			last_seen_at: seenAt[id] ?? 0,
			status: "offline",
			attributes: [],
		}) as unknown as SensorSummary;
	const offline = ["EEG", "EMG", "Markers", "Earlier", "Belt"].map((id) => concern(id, "offline"));
	expect(attentionItems([], offline, sensorOf).map(({ detail, text }) => [text, detail])).toEqual([
		["EEG, offline", "Also affected (2): EMG, Markers"],
		["Earlier, offline", undefined],
		["Belt, offline", undefined],
	]);
	const alarms = ["Cz", "Pz"].map((id) => threshold("EEG", OVERDUE, { id, attribute_id: id }));
	expect(attentionItems(alarms, offline.slice(0, 3), sensorOf)).toMatchObject([
		{ kind: "unchecked", isDismissible: false, detail: expect.stringMatching(/\(3\).*Pz.*EMG, Markers/) },
	]);
});
