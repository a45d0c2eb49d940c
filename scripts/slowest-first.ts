import path from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** The files that take minutes. A new checkout has no durations from which Vitest could know them. */
const SLOWEST = [
	"upgrade-in-place.extended",
	"cluster-access-model.long",
	"access-model.long",
	"release-comparison.extended",
	"sdk-swift.extended",
	"erasure.long",
	"released.long",
	"reload.long",
	"rolling-upgrade.long",
	"twin.extended",
];

/**
 * Starts the slowest files first, so that none of them runs alone at the end. The others follow by project in
 * alphabetical order, so the unit tests fill the cores while the last long files finish.
 */
export class SlowestFirst extends BaseSequencer {
	override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
		const isSlow = ({ moduleId }: TestSpecification): boolean =>
			SLOWEST.includes(path.basename(moduleId, ".test.ts"));
		const sorted = await super.sort(files);
		return [...sorted.filter(isSlow), ...sorted.filter((file) => !isSlow(file))];
	}
}
