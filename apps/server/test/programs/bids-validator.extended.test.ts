import { globSync, rmSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { TestServer, temporaryDirectory } from "../launch-server.ts";
import { describeWith, installedPath, outputOf } from "./installed-programs.ts";
import { recordGroup, saveExport } from "./recorded-group.ts";

const VALIDATOR = installedPath("node_modules/bids-validator/bin/bids-validator");

describeWith(VALIDATOR, "the BIDS validator", () => {
	let directory: string;
	let server: TestServer;
	beforeAll(async () => {
		directory = temporaryDirectory();
		server = await TestServer.launch();
		await recordGroup(server);
	});
	afterAll(async () => {
		await server?.stop();
		rmSync(directory, { recursive: true });
	});

	/** Exports and unpacks a dataset, and returns its root. */
	async function exportDataset(name: string, options: string): Promise<string> {
		const folder = path.join(directory, name);
		await saveExport(server, `sensors=anna,ben&format=bids&${options}`, `${folder}.zip`);
		await outputOf("python3", ["-m", "zipfile", "--extract", `${folder}.zip`, folder]);
		return path.dirname(globSync(`${folder}/**/dataset_description.json`)[0]!);
	}

	async function validate(dataset: string, code = 0) {
		const { issues, summary } = JSON.parse(
			await outputOf(process.execPath, ["--no-warnings", VALIDATOR, "--json", dataset], { code }),
		);
		const keysOf = (list: { key: string }[]) => list.map(({ key }) => key);
		return {
			errors: keysOf(issues.errors),
			warnings: keysOf(issues.warnings),
			subjects: summary.subjects.sort(),
		};
	}

	// An export never names authors, and the two sensors have different signals.
	it.each([
		["anonymous", "details=remove", ["01", "02"], ["INCONSISTENT_SUBJECTS", "NO_AUTHORS"]],
		["detailed", "details=keep&participants=P7,P7", ["P7"], ["NO_AUTHORS"]],
	])("accepts the %s export of a group", async (name, options, subjects, warnings) => {
		expect(await validate(await exportDataset(name, options))).toEqual({
			errors: [],
			warnings,
			subjects,
		});
	});

	it("rejects an export whose sidecars were removed, so it does check the recordings", async () => {
		const dataset = await exportDataset("damaged", "details=remove");
		for (const file of globSync(`${dataset}/**/*_physio.json`)) rmSync(file);
		expect((await validate(dataset, 1)).errors).not.toEqual([]);
	});
});
