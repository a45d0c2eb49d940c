import type { PresentPerson } from "@sensocto/protocol";

/** What decides the main thing on the stage. */
export interface StageFacts {
	readonly hasScreen: boolean;
	readonly isPaced: boolean;
	/** Whether the running phase has a feedback. */
	readonly hasFeedback: boolean;
	readonly isVideoPlaying: boolean;
	/** Whether a member has control of a 3D scene. */
	readonly isSceneControlled: boolean;
	/** Whether a session runs in which no heart or breathing is measured, so that the circle would be empty. */
	readonly hasEmptyCircle: boolean;
	/** Whether the room has sensors, none of which measures a heart or breathing. */
	readonly hasOnlyDevices: boolean;
	/** The views that have something to show, and to which a host's choice takes the group. */
	readonly followable: readonly string[];
	readonly people: readonly Pick<PresentPerson, "role" | "panel">[];
}

/** Returns the view that the group sees unless a member chooses another. */
export function groupView(facts: StageFacts): string {
	if (facts.hasScreen) return "screen";
	const chosen = facts.people.find(
		({ panel, role }) => (role === "owner" || role === "admin") && facts.followable.includes(panel ?? ""),
	)?.panel;
	if (chosen) return chosen;
	if (facts.hasFeedback) return facts.isVideoPlaying ? "media" : "feedback";
	if (facts.isPaced) return "people";
	if (facts.isVideoPlaying) return "media";
	if (facts.isSceneControlled) return "object3d";
	if (facts.hasEmptyCircle && facts.followable.includes("dashboard")) return "dashboard";
	return facts.hasOnlyDevices ? "signals" : "people";
}
