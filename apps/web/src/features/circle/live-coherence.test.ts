import { expect, it } from "vitest";
import { liveCoherence } from "./live-coherence.ts";

it("suggests a chest strap only to a person whose sensors cannot give intervals", () => {
	expect(liveCoherence(undefined, 0, false).text).toContain("chest strap");
	expect(liveCoherence(undefined, 0, true)).toEqual({ level: 0, text: "Waiting for clear heartbeats" });
});
