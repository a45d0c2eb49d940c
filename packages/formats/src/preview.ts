// The functions that the web UI loads on demand. A dynamic import of index.ts would bundle all of its exports.

export { surveyFiles } from "./open/survey.ts";
export { check } from "./recipe/check.ts";
export { mergeRecipes } from "./recording/import-options.ts";
