import type { CallParticipant } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { hasSomethingToPlay } from "./call-need.ts";

const SILENT = {
	user_id: "other",
	audio_enabled: false,
	video_enabled: false,
	screen_enabled: false,
	connected: true,
};

it.each<[string, Partial<CallParticipant>[], boolean]>([
	["an empty call", [], false],
	["clients that send nothing", [{}, { listen_only: true }], false],
	["a microphone", [{}, { audio_enabled: true }], true],
	["a screen", [{ screen_enabled: true }], true],
	["a muted speaker", [{ listen_only: false }], true],
	["the user's other device", [{ audio_enabled: true }, { user_id: "me" }], false],
	[
		"the user's place from before a reload",
		[{ audio_enabled: true }, { user_id: "me", connected: false }],
		true,
	],
])("decides whether to play a call with %s", (_, people, expected) => {
	const others = people.map((fields) => ({ ...SILENT, ...fields }) as CallParticipant);
	expect(hasSomethingToPlay(others, "me")).toBe(expected);
});
