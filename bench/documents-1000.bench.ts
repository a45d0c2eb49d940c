import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { BenchContext, Result } from "./benchmark.ts";
import { median, significant } from "./statistics.ts";

export const name = "documents-1000";
export const description =
	"One process loads the documents of 1 000 rooms from the database, each after 1 000 changes (a fifth of them annotations) and the end of an epoch. Measures the growth of resident memory, and how long ending an epoch blocks the event loop for a document with 5 000 annotations";

const execute = promisify(execFile);

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const program = join(root, "bench", "load", "many-documents.ts");
	const measure = async (...args: string[]): Promise<number | number[]> => {
		const { stdout } = await execute(process.execPath, [program, ...args]);
		log(`${args.join(" ")}: ${stdout.trim()}`);
		return JSON.parse(stdout);
	};
	const bytes: number[] = [];
	const blocks: number[] = [];
	for (let turn = 0; turn < repeats; turn++) {
		blocks.push(...((await measure("--notes", "5000")) as number[]));
		bytes.push((await measure("--rooms", "1000", "--changes", "1000")) as number);
	}
	const memory = median(bytes);
	const block = median(blocks);
	return {
		metrics: {
			"1 000 documents": { value: significant(memory / 1_000_000, 3), unit: "MB" },
			"longest block": { value: significant(block, 2), unit: "ms" },
		},
	};
}
