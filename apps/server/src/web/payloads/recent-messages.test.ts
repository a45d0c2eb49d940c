import { phrase } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { type RawMessage, RECENT_LIMITS, RecentMessages } from "./recent-messages.ts";

const messageOf = (bytes: string): RawMessage => ({
	owner: "ann",
	topic: "t",
	format: { kind: "any", sensorId: "" },
	at: 0,
	bytes,
});

it("erases only the messages that have fed a sensor, even if it no longer lists them", () => {
	const recent = new RecentMessages();
	const shared = messageOf("fridge and scale");
	recent.add("scale", "scale", messageOf("scale"), [{ field: "weight", problem: phrase`no samples` }]);
	for (const id of ["scale", "fridge"]) recent.add(id, id, shared, []);
	for (let count = 0; count < RECENT_LIMITS.messages; count++)
		recent.add("fridge", "fridge", messageOf("fridge"), []);

	recent.erase("fridge");

	expect(recent.get("fridge")).toBeUndefined();
	expect(recent.get("scale")!.messages.map(({ bytes }) => bytes)).toEqual(["scale"]);
	expect(recent.get("scale")!.misfits.size).toBe(1);
});
