import type { OwnerChange } from "../../sensor-index/owner-rows.ts";
import type { GrantEvent } from "./grant-events.ts";
import type { PracticeEvent } from "./practice/practice-events.ts";

/** Events of a sensor in one room. */
export interface SensorStep {
	readonly of: "sensor";
	readonly roomId: string;
	readonly sensorId: string;
	readonly events: readonly GrantEvent[];
}

/** A change of a sensor's visibility, or of its grants to everyone. */
export interface VisibilityStep {
	readonly of: "visibility";
	readonly sensorId: string;
	readonly change: Omit<OwnerChange, "isSamePerson" | "owner">;
}

/** An event of a person's practice in one room. */
export interface PracticeStep {
	readonly of: "practice";
	readonly roomId: string;
	readonly personId: string;
	readonly event: PracticeEvent;
}

/** A part of a change of sharing. All steps of a change are stored in one transaction, and have the same time. */
export type SharingStep = SensorStep | VisibilityStep | PracticeStep;
