export type { Exported, ExportedNote, ExportedSignal, SamplePage } from "./export/exported-signals.ts";
export { EXPORT_FORMATS, type ExportFormat, type FileWriter, WRITERS } from "./export/writers.ts";
export { openRecordings, type Recording } from "./open-recordings.ts";
export * from "./recording.ts";
export { type Survey, type SurveyedRecording, type SurveyedSignal, surveyFiles } from "./survey.ts";
export { cellOf, commentOf } from "./table/cells.ts";
export { usualRateHz } from "./usual-rate.ts";
