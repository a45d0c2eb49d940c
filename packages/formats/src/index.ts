export { type PackedFiles, zip } from "./archive/zip.ts";
export { fieldIndex, storedForm } from "./columns/stored-form.ts";
export { type HoldsUntil, inSteps, type Steps } from "./export/in-steps.ts";
export {
	EXPORT_FORMATS,
	type ExportFormat,
	FILTERED_FORMATS,
	SERVER_CLOCK_FORMATS,
	TABLE_FORMATS,
	WRITERS,
} from "./export/writers.ts";
export { RESTING_CONTEXT_MS, restingValue } from "./mean/resting-value.ts";
export { kindOf, MIN_CHANNEL_HZ } from "./mean/signal-kind.ts";
export {
	isEvenlySampled,
	isEvent,
	type MeanRule,
	MIN_EVEN_SAMPLES,
	meanRuleOf,
	StepMean,
} from "./mean/step-mean.ts";
export { openRecordings, type Recording } from "./open/open-recordings.ts";
export {
	type PreviewedSignal,
	type Survey,
	surveyFiles,
} from "./open/survey.ts";
export { apply, choosesRows } from "./recipe/apply.ts";
export { applyColumn } from "./recipe/apply-column.ts";
export { check, type Finding } from "./recipe/check.ts";
export type { Recipe, RecipeColumn } from "./recipe/recipe.ts";
export { rowPaths } from "./recipe/select-rows.ts";
export { CountedFile } from "./recording/counted-file.ts";
export { columnOf, splitFields } from "./recording/recipe-fields.ts";
export * from "./recording/recording.ts";
export { beatRuns, beatsOf, gapLimitOf, splitAtGaps } from "./rr/stored-beats.ts";
export { cellOf, commentOf } from "./table/cells.ts";
export { MAX_IMPORTED_SIGNALS } from "./table/signal-limit.ts";
export { evenRate } from "./time/even-rate.ts";
export { type EvenRuns, evenRuns, type Run } from "./time/even-runs.ts";
export { evenTime, withEvenTimes } from "./time/even-times.ts";
export { LocalClock } from "./time/local-clock.ts";
export { measuredRateHz, RateMeter } from "./time/measured-rate.ts";
export { PACKET_STEP_MS, type PacketPace, packetPaceOf } from "./time/packet-pace.ts";
export { MIN_EVEN_HZ, proposeSampling, type Sampling } from "./time/propose-sampling.ts";
export { cannotExport } from "./writing/cannot-export.ts";
export { hasMarkers, markersOf } from "./writing/events.ts";
export type {
	BeatCorrection,
	Exported,
	ExportedNote,
	ExportedSignal,
	SamplePage,
} from "./writing/exported-signals.ts";
export { leadingTimes } from "./writing/leading-times.ts";
export { isTrigger, restingValueOf } from "./writing/triggers.ts";
