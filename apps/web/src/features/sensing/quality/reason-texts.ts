import type { SourceReason } from "../../../stores/source-quality.ts";

/** The texts of a reason: its label, the advice for the person who measures, and the advice for their host. */
export const REASON_TEXTS: Readonly<Record<SourceReason, Record<"label" | "note" | "advice", string>>> = {
	slow: {
		label: "Phone too slow",
		note: "This phone misses camera frames. Close other apps, and turn off power saving.",
		advice: "Ask them to close other apps and turn off power saving.",
	},
	hidden: {
		label: "Page hidden",
		note: "Measuring stops while this page is in the background.",
		advice: "Ask them to unlock their device and return to the page.",
	},
	interrupted: {
		label: "Interrupted",
		note: "A call, another app or the lock screen took the camera.",
		advice: "A call or another app took their camera. Ask them to resume.",
	},
	paused: {
		label: "Paused",
		note: "Sharing is paused. The room receives nothing.",
		advice: "They have paused or stopped sharing.",
	},
	offline: {
		label: "Offline",
		note: "Measuring continues. The values are sent when the connection returns.",
		advice: "Ask them to unlock their device and check its connection.",
	},
	rate_only: {
		label: "Heart rate only",
		note: "This sensor does not measure the time of each beat, so it gives no coherence. Use a fingertip or another strap.",
		advice: "Their sensor gives no coherence. Ask them to use a fingertip or another strap.",
	},
	ended: {
		label: "Camera off",
		note: "The camera and its light stopped with the session.",
		advice: "Their camera starts again with the next session.",
	},
};
