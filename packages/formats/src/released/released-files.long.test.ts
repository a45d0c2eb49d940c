import { createHash } from "node:crypto";
import { globSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { findExternalData } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { surveyFiles } from "../open/survey.ts";
import type { FileSource, ReadOptions } from "../recording/recording.ts";
import { isUnreadable } from "../recording/unreadable.ts";
import { fileOf, NOW, type ReadSignal, readAll } from "../testing/read-all.ts";

// The results were recorded with version 1.1. A later version may add a type or a unit, read a rejected file, or
// correct a wrong result. It must not rename, rescale or split a signal that was read correctly.

interface Input {
	readonly files: readonly FileSource[];
	readonly options: ReadOptions;
}

const PUBLIC = findExternalData("formats");
const FIELD = findExternalData("field/files");

const load = (file: string): FileSource => fileOf(path.basename(file), readFileSync(file));

/** Returns the inputs of the unit tests of version 1.1. */
function ownInputs(): Input[] {
	const json = gunzipSync(readFileSync(new URL("inputs.json.gz", import.meta.url))).toString();
	const inputs: { files: [string, string][]; options: ReadOptions }[] = JSON.parse(json);
	return inputs.map(({ files, options }) => ({
		files: files.map(([name, bytes]) => fileOf(name, new Uint8Array(Buffer.from(bytes, "latin1")))),
		options,
	}));
}

function fieldInput(folder: string): Input {
	const { rate, start, zone } = JSON.parse(readFileSync(`${folder}/expect.json`, "utf8")).fields ?? {};
	const names = readdirSync(folder).filter((name) => name !== "expect.json");
	return {
		files: names.sort().map((name) => load(`${folder}/${name}`)),
		options: { zone, ...(rate && { rateHz: Number(rate) }), ...(start && { startMs: Date.parse(start) }) },
	};
}

function lineOf({ signal, times, values }: ReadSignal): string {
	const { device, name, rateHz, type, unit } = signal;
	const hash = createHash("sha256")
		.update(JSON.stringify([times, values]))
		.digest("hex");
	return JSON.stringify([device?.name, name, type, unit, rateHz, times.length, times[0], hash.slice(0, 8)]);
}

async function resultOf({ files, options }: Input): Promise<string> {
	try {
		return (await readAll(files, options)).signals.map(lineOf).join(" ");
	} catch (error) {
		return isUnreadable(error) ? "rejected" : String(error);
	}
}

/** Compares with the recorded results. Each line has the key of an input, a tab and its result. */
async function expectRecorded(name: string, inputOf: (key: string) => Input): Promise<void> {
	const file = path.join(import.meta.dirname, name);
	let results = "";
	for (const [key] of readFileSync(file, "utf8").matchAll(/^[^\t\n]+/gm))
		results += `${key}\t${await resultOf(inputOf(key))}\n`;
	await expect(results).toMatchFileSnapshot(file);
}

it("reads the test files as recorded", async () => {
	const inputs = ownInputs();
	await expectRecorded("own.tsv", (index) => inputs[Number(index)]!);
}, 180_000);

it.skipIf(FIELD === undefined)(
	"reads the field cases as recorded",
	async () => {
		await expectRecorded("field.tsv", (folder) => fieldInput(`${FIELD}/${folder}`));
	},
	180_000,
);

it.skipIf(PUBLIC === undefined)(
	"reads the public files as recorded",
	async () => {
		await expectRecorded("public.tsv", (pattern) => ({
			files: globSync(`${PUBLIC}/${pattern}`).sort().map(load),
			options: {},
		}));
	},
	180_000,
);

it("reads each table the same with its suggested recipe", async () => {
	let count = 0;
	for (const { files, options } of ownInputs().filter((input) => input.files.length === 1)) {
		const { problem, recordings, table } = await surveyFiles(files, options, NOW);
		if (problem !== null || table.recipe === undefined || /ZIP|Excel/.test(recordings[0]!.format)) continue;
		const fixed = await resultOf({ files, options: { ...options, recipe: table.recipe } });
		expect.soft(fixed, table.lines?.slice(0, 3).join("\n")).toBe(await resultOf({ files, options }));
		count++;
	}
	expect(count).toBeGreaterThan(400);
}, 180_000);
