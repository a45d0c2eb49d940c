export { type PhaseCoherence, phaseCoherence } from "./coherence-results.ts";
export { type BeatInterval, withCorrectedBeats } from "./correct-beats.ts";
export { rangeOf } from "./ended-phase.ts";
export { type FeedbackTrack, mainFeedback, measureFeedback, readFeedbackTracks } from "./feedback-results.ts";
export { type MainResults, mainResults } from "./main-results.ts";
export {
	clip,
	found,
	type Measured,
	MIN_USABLE_MS,
	meanOverTime,
	measure,
	medianOverTime,
	withheld,
} from "./measures.ts";
export { activeMsOf, meanResults, pacedResults } from "./paced-results.ts";
export { pausesOf, withinPhase, withoutPauses } from "./pauses.ts";
export { CAUSES } from "./phone-states.ts";
export {
	analyseBeats,
	asIntervals,
	type BeatList,
	hasSamples,
	lengthOf,
	listBeats,
	preferCorrected,
	readBeats,
} from "./read-beats.ts";
export {
	BODY_TYPES,
	beatSourceOf,
	isReported,
	MIN_BREATHING_HZ,
	readTracks,
	type Span,
	type Track,
} from "./tracks.ts";
