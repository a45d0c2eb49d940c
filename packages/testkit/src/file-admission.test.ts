import { expect, it } from "vitest";
import { FileAdmission } from "./file-admission.ts";

function requestFiles(count: number) {
	const admission = new FileAdmission(2);
	const started: number[] = [];
	const ends = Array.from({ length: count }, (_, n) => admission.request(() => started.push(n)));
	return { admission, started, ends };
}

it("runs the minimum number of files on a busy machine, in order", () => {
	const { admission, ends, started } = requestFiles(5);
	for (const _ of [1, 2, 3]) admission.observe(0.1);
	expect(started).toEqual([0, 1]);
	ends[2]!();
	expect(started).toEqual([0, 1]);
	ends[0]!();
	expect(started).toEqual([0, 1, 3]);
});

it("adds a file after each idle interval in which none has started, and does not replace it", () => {
	const { admission, ends, started } = requestFiles(5);
	admission.observe(1);
	expect(started).toEqual([0, 1]);
	admission.observe(1);
	expect(started).toEqual([0, 1, 2]);
	ends[0]!();
	expect(started).toEqual([0, 1, 2]);
	admission.observe(1);
	expect(started).toEqual([0, 1, 2, 3]);
});
