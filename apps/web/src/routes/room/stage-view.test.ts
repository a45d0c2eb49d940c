import { describe, expect, it } from "vitest";
import { groupView, type StageFacts } from "./stage-view.ts";

const IDLE: StageFacts = {
	hasScreen: false,
	isPaced: false,
	hasFeedback: false,
	isVideoPlaying: false,
	isSceneControlled: false,
	hasEmptyCircle: false,
	hasOnlyDevices: false,
	followable: ["media"],
	people: [],
};

describe("groupView", () => {
	it.each<[Partial<StageFacts>, string]>([
		[{}, "people"],
		[{ hasOnlyDevices: true }, "signals"],
		[{ isVideoPlaying: true, hasOnlyDevices: true }, "media"],
		[{ isSceneControlled: true, hasOnlyDevices: true }, "object3d"],
		[{ isSceneControlled: true, isPaced: true }, "people"],
		[{ hasFeedback: true, isPaced: true }, "feedback"],
		[{ hasFeedback: true, isVideoPlaying: true }, "media"],
		[{ hasEmptyCircle: true, hasOnlyDevices: true, followable: ["dashboard"] }, "dashboard"],
		[{ hasEmptyCircle: true, isPaced: true, followable: ["dashboard"] }, "people"],
		[{ isPaced: true, isVideoPlaying: true }, "people"],
		[{ isPaced: true, people: [{ role: "admin", panel: "media" }] }, "media"],
		[{ people: [{ role: "member", panel: "media" }] }, "people"],
		[{ isPaced: true, people: [{ role: "owner", panel: "signals" }] }, "people"],
		[{ hasScreen: true, people: [{ role: "owner", panel: "media" }] }, "screen"],
	])("selects for %j the view %s", (facts, view) => {
		expect(groupView({ ...IDLE, ...facts })).toBe(view);
	});
});
