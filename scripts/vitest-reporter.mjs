import { readFileSync, writeFileSync } from "node:fs";
import { JsonReporter } from "vitest/node";

/** Vitest's JSON report, extended by the errors that occurred outside any test. The report goes to `TEST_REPORT`. */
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
		const report = JSON.parse(readFileSync(process.env.TEST_REPORT, "utf8"));
		writeFileSync(process.env.TEST_REPORT, JSON.stringify({ ...report, unhandledErrors }));
	}
}
