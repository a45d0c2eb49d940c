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
