export { assumedUnits, noteAssumedUnit } from "./columns/assumed-units.ts";
export { fieldIndex, storedForm } from "./columns/stored-form.ts";
export { CountedFile } from "./counted-file.ts";
export { evenTime, withEvenTimes } from "./even-times.ts";
export type {
	BeatCorrection,
	Exported,
	ExportedNote,
	ExportedSignal,
	SamplePage,
} from "./export/exported-signals.ts";
export { type HoldsUntil, inSteps, isState, type Steps } from "./export/in-steps.ts";
export { leadingTimes } from "./export/leading-times.ts";
export {
	EXPORT_FORMATS,
	type ExportFormat,
	FILTERED_FORMATS,
	type FileWriter,
	TABLE_FORMATS,
	WRITERS,
} from "./export/writers.ts";
export { type BeatInterval, correctBeats, withCorrectedBeats } from "./heart/correct-beats.ts";
export { beatRuns, intervalRuns, splitAtGaps } from "./heart/stored-beats.ts";
export { mergeRecipes } from "./import-options.ts";
export { LocalClock } from "./local-clock.ts";
export { measuredRateHz, RateMeter } from "./measured-rate.ts";
// Names of earlier releases.
export {
	medianRateHz,
	/** @deprecated Use `medianRateHz`. */
	medianRateHz as usualRateHz,
} from "./median-rate.ts";
export { openRecordings, type Recording } from "./open-recordings.ts";
export { PACKET_STEP_MS, type PacketPace, packetPaceOf } from "./packet-pace.ts";
export { type AppliedRow, apply, choosesRows } from "./recipe/apply.ts";
export { applyColumn, type ColumnReader, columnOf } from "./recipe/apply-column.ts";
export { type CheckedSignal, check, type Finding } from "./recipe/check.ts";
export { isKnownUnit, QUANTITIES, unitOfName } from "./recipe/name-units.ts";
export type { Recipe, RecipeColumn } from "./recipe/recipe.ts";
export { splitFields } from "./recipe/row-fields.ts";
export { rowPaths } from "./recipe/select-rows.ts";
export { suggest } from "./recipe/suggest.ts";
export { suggestColumn } from "./recipe/suggest-column.ts";
export * from "./recording.ts";
export {
	type PreviewedSignal,
	type Survey,
	type SurveyedRecording,
	type SurveyedSignal,
	surveyFiles,
} from "./survey.ts";
export { cellOf, commentOf } from "./table/cells.ts";
export { MAX_IMPORTED_SIGNALS } from "./table/signal-limit.ts";
