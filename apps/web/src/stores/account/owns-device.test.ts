import type { SensorSummary } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { isOwnDevice } from "./owns-device.ts";

const BOARD = { sensor_id: "board", sensor_type: "climate", provenance: "real" };

it.each([
	["an own board", { owner_id: "ann" }, false, true],
	["someone else's board", { owner_id: "bob" }, true, false],
	["a board without an owner, for an operator", {}, true, true],
	["a board without an owner, for anyone else", {}, false, false],
	["the user's browser", { owner_id: "ann", sensor_id: "phone-a1" }, false, false],
	["a paired phone", { owner_id: "ann", sensor_id: "paired-a1" }, false, false],
	["an app's practice", { owner_id: "ann", sensor_id: "app-practice", sensor_type: "phone" }, false, false],
	["an own formula", { owner_id: "ann", formula_id: "1" }, true, false],
	["the server's machine", { sensor_type: "host" }, true, false],
	["a simulated sensor", { provenance: "simulated" }, true, false],
	["a room's synchrony", { sensor_id: "sync:1" }, true, false],
])("decides about %s", (_, facts, isOperator, expected) => {
	expect(isOwnDevice({ ...BOARD, ...facts } as SensorSummary, "ann", isOperator)).toBe(expected);
});
