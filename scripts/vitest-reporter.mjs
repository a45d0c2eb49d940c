import { readFileSync, writeFileSync } from "node:fs";
import { JsonReporter } from "vitest/node";

/**
 * Vitest's JSON report, extended by the errors that occurred outside any test, and by each file's duration including
 * its imports and hooks. The report goes to `TEST_REPORT`.
 */
export default class extends JsonReporter {
	constructor() {
		super({ outputFile: process.env.TEST_REPORT });
	}

	async onTestRunEnd(modules, errors) {
		await super.onTestRunEnd(modules);
		const unhandledErrors = errors.map(({ message, VITEST_TEST_PATH }) => ({
			message,
			file: VITEST_TEST_PATH,
		}));
		const durations = modules.map((module) => {
			const { collectDuration, duration } = module.diagnostic();
			return { file: module.moduleId, ms: collectDuration + duration };
		});
		const report = JSON.parse(readFileSync(process.env.TEST_REPORT, "utf8"));
		writeFileSync(process.env.TEST_REPORT, JSON.stringify({ ...report, unhandledErrors, durations }));
	}
}
