import { INTEREST_WEIGHTS } from "../../../bio/wires.ts";

/** One part of a viewer's traffic, which gets its own share of a full uplink. Times are monotonic, in ms. */
export class Flow {
	readonly weight: number;
	/** Bytes that were sent and that the flow's share has not covered yet. The flow waits until this is 0. */
	debt = 0;
	/** Time at which the debt last fell to 0. */
	paidAt = Number.NEGATIVE_INFINITY;
	/** Time of the flow's last turn. */
	turnAt = Number.NEGATIVE_INFINITY;

	constructor(weight: number) {
		this.weight = weight;
	}
}

/** One viewer's use of the uplink. */
export class UplinkAccount {
	/** Focused streams and events. */
	readonly urgent = new Flow(INTEREST_WEIGHTS.focus);
	/** All other streams. */
	readonly ordinary = new Flow(INTEREST_WEIGHTS.view);
	/** Everything except samples, such as the directory. */
	readonly feeds = new Flow(INTEREST_WEIGHTS.view);
	/** The number of the sink's sent bytes that have been charged. */
	chargedBytes = 0;
	/** Monotonic time in ms until which the viewer counts as limited, because samples did not fit into its share. */
	limitedUntil = Number.NEGATIVE_INFINITY;
	/** Whether the viewer has missed a turn because its own socket was full. */
	wasBlocked = false;
}
