import { FAMILIES } from "@sensocto/formats/messages";
import { expect, it } from "vitest";
import { TestDevice } from "./testing/test-device.ts";

it.each(FAMILIES.flatMap(({ examples }) => examples))(
	"reads a family's example on $topic",
	async ({ payload, signals, topic }) => {
		const device = new TestDevice();
		await device.send(topic, typeof payload === "string" ? payload : JSON.stringify(payload));
		const stored = device.signals.map(([sensor, id, , unit, [value]]) =>
			[sensor, id, JSON.stringify(value), unit ?? ""].join(" ").trim(),
		);
		expect(stored.sort()).toEqual(signals.toSorted());
	},
);
