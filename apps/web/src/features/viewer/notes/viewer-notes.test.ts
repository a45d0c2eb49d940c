import { expect, it } from "vitest";
import { viewerNotes } from "./viewer-notes.ts";

it("lists a phase and a room's annotation once, in time order", () => {
	const marker = (id, at, text) => ({
		id,
		at,
		data: { text },
		sensor_id: null,
		author: { id: "ann", name: "Ann" },
	});
	const annotations = [marker("a", 500), marker("b", 1_000, "Rest")];
	const phases = [{ name: "Rest", from: "1970-01-01T00:00:01Z", to: "1970-01-01T00:00:09Z" }];
	const lists = Object.entries({ belt: { annotations, phases: [] }, strap: { annotations, phases } });
	expect(viewerNotes(lists)).toMatchObject([
		{ sensorId: "belt", atMs: 500, untilMs: null, text: "Ann" },
		{ sensorId: "strap", atMs: 1_000, untilMs: 9_000, text: "Rest", mayEdit: false },
	]);
});

it("marks a guest's note, except for its author", () => {
	const note = { at: 1, data: { text: "Stop" }, sensor_id: "belt", author: { id: "guest_1", name: "Ann" } };
	const annotations = [
		{ ...note, id: "a" },
		{ ...note, id: "b", may_edit: true },
	];
	const notes = viewerNotes([["belt", { annotations, phases: [] }]]);
	expect(notes.map(({ text }) => text)).toEqual(["(guest) Stop", "Stop"]);
});
