import type { ReportProblem } from "@sensocto/protocol/schemas";

/** Returns the short label and the explanation of each reason for a missing value. */
export const problemTexts = (): Record<ReportProblem, readonly [label: string, explanation: string]> => ({
	no_data: ["No data", "This signal was not shared or not stored for this time."],
	too_short: ["Too short", "There was not enough signal in this time for a reliable result."],
	too_noisy: ["Too noisy", "The signal was too disturbed or irregular, for example because of movement."],
	too_many_gaps: ["Too many gaps", "The signal was interrupted too often or for too long."],
	no_beats: [
		"Heart rate only",
		"The sensor sent a heart rate, but RMSSD, SDNN and coherence need the time of each beat.",
	],
	implausible_intervals: [
		"Implausible intervals",
		"The sensor computed its intervals from the heart rate, or repeated them. RMSSD, SDNN and coherence need a sensor that measures each beat.",
	],
	no_rhythm: ["Unclear", "The heartbeat showed no clear breathing rhythm."],
	low_sampling_rate: ["Too coarse", "The sensor sent too few samples per second to detect beats or breaths."],
	too_few_people: ["Too few people", "Synchrony needs clear signals from at least two people."],
	too_large: ["Too much data", "The group is too large, or the recording too long, to compute synchrony."],
	no_events: ["No events", "Import them into this sensor, or choose the sensor that has them."],
	too_many_events: ["Too many events", "Select fewer events, within a shorter time."],
});

/** Returns the measures that are drawn as charts, with the smallest range of each axis. */
export const chartedMeasures = () =>
	[
		{ key: "heart_rate", title: "Heart rate (bpm)", minSpan: 10 },
		{ key: "rmssd", title: "RMSSD (ms)", minSpan: 20 },
		{ key: "breathing_rate", title: "Breaths per minute", minSpan: 4 },
	] as const;

/** Returns the columns of a person's results. The swing and the own rate are shown only for a resonance test. */
export const personColumns = (hasSwing = false) => [
	{ key: "heart_rate", title: "Heart rate", unit: "bpm", digits: 0 },
	{ key: "rmssd", title: "RMSSD", unit: "ms", digits: 0 },
	{ key: "sdnn", title: "SDNN", unit: "ms", digits: 0 },
	{ key: "coherence", title: "Coherence", unit: "%", digits: 0 },
	...(hasSwing ? [{ key: "heart_swing", title: "Heart rate swing", unit: "bpm", digits: 1 }] : []),
	...(hasSwing ? [{ key: "own_rate", title: "Own rate", unit: "/min", digits: 1 }] : []),
	{ key: "breathing_rate", title: "Breathing rate", unit: "/min", digits: 1 },
	{ key: "estimated_breathing_rate", title: "Estimated breathing rate", unit: "/min", digits: 0 },
	{ key: "heart_quality", title: "Signal quality", unit: "heart, %", digits: 0 },
	{ key: "breathing_quality", title: "Signal quality", unit: "breathing, %", digits: 0 },
];
