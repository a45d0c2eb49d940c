import { execFile } from "node:child_process";
import { existsSync, globSync, mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { CAP, type Dataset, LAB, LONG, NIGHT, RIDE, TALL, WIDE, YEAR } from "./datasets.ts";
import { inPython, type Job, type Prepare } from "./job.ts";
import type { Query } from "./rig.ts";

const remove = async (file: string): Promise<void> => rmSync(file, { recursive: true, force: true });

const backUp: Prepare = async (rig) => {
	for (const dataset of [NIGHT, CAP, WIDE]) await rig.stored(dataset);
	const file = rig.path("all.backup");
	return { reset: () => remove(file), run: () => rig.server.command(["backup", file]) };
};

const restore: Prepare = async (rig) => {
	const [file, folder] = [rig.path("all.backup"), rig.path("restored")];
	if (!existsSync(file)) await (await backUp(rig)).run();
	return {
		reset: () => remove(folder),
		run: () => rig.server.command(["restore", file], { DATA_DIR: folder }),
	};
};

async function tar(...args: string[]): Promise<void> {
	await promisify(execFile)("tar", args).catch((error: Error & { code: unknown }) => {
		// The status 1 means that the running database has changed a file.
		if (error.code !== 1) throw error;
	});
}

const pack: Prepare = async (rig) => {
	const [tables] = globSync(path.join(rig.server.dataDir, "pg*", "base"));
	return { run: () => tar("-c", "-I", "gzip -1", "-f", rig.path("all.tgz"), "-C", tables!, ".") };
};

const unpack: Prepare = async (rig) => {
	const [file, folder] = [rig.path("all.tgz"), rig.path("unpacked")];
	if (!existsSync(file)) await (await pack(rig)).run();
	return {
		reset: () => remove(folder).then(() => mkdirSync(folder)),
		run: () => tar("-x", "-z", "-f", file, "-C", folder),
	};
};

function importing(name: string, dataset: Dataset, peer: string, task: string): Job {
	const ours: Prepare = async (rig) => ({
		run: () => rig.import(dataset),
		storedSamples: rig.file(dataset).samples,
	});
	return { name, ours, peer: inPython(peer, task, dataset) };
}

function exporting(dataset: Dataset, query: Query): Prepare {
	return async (rig) => {
		const { sensor } = await rig.stored(dataset);
		const run = async (): Promise<void> => {
			const { body } = await rig.request("/api/export", { sensors: sensor, empty: "reject", ...query });
			await body!.pipeTo(new WritableStream());
		};
		return { run };
	};
}

/** Reads 16 channels into a DataFrame. */
function intoPandas(task: string): Prepare {
	return async (rig) => {
		const { attributes, samples, sensor } = await rig.stored(CAP);
		return rig.python.prepare(task, rig.url, sensor, attributes.slice(0, 16), samples / attributes.length);
	};
}

/** Backups, imports and exports. */
export const FILE_JOBS: readonly Job[] = [
	{ name: "backup", ours: backUp, peer: { name: "tar and gzip", prepare: pack } },
	{ name: "restore", ours: restore, peer: { name: "tar and gzip", prepare: unpack } },
	importing("import of a night", NIGHT, "pyedflib", "read_edf"),
	{
		name: "EDF+ export of a night",
		ours: exporting(NIGHT, { format: "edf" }),
		peer: inPython("pyedflib", "write_edf", NIGHT),
	},
	importing("import of 64 channels", CAP, "pyedflib", "read_edf"),
	{
		name: "CSV export of 64 channels",
		ours: exporting(CAP, { format: "csv" }),
		peer: inPython("pandas", "write_csv", CAP),
	},
	{
		name: "Parquet export of 64 channels",
		ours: exporting(CAP, { format: "parquet" }),
		peer: inPython("pyarrow", "write_parquet", CAP),
	},
	{
		name: "aligned Parquet export of 64 channels",
		ours: exporting(CAP, { format: "parquet", every_ms: 10 }),
		peer: inPython("pandas", "write_aligned_parquet", CAP),
	},
	{
		name: "Python history()",
		ours: intoPandas("client_history"),
		peer: { name: "the CSV export", prepare: intoPandas("download_csv"), usesServer: true },
	},
	importing("import of 200 columns", WIDE, "pandas", "read_csv"),
	importing("import of 3 columns", TALL, "pandas", "read_csv"),
	{
		name: "CSV export of 3 columns",
		ours: exporting(TALL, { format: "csv" }),
		peer: inPython("pandas", "write_csv", TALL),
	},
	{
		name: "Parquet export of 3 columns",
		ours: exporting(TALL, { format: "parquet" }),
		peer: inPython("pyarrow", "write_parquet", TALL),
	},
	importing("import of one value per row", LONG, "pandas", "read_csv"),
	importing("import of XDF", LAB, "pyxdf", "read_xdf"),
	importing("import of FIT", RIDE, "fitdecode", "read_fit"),
	importing("import of a year", YEAR, "pandas", "read_csv"),
	{
		name: "hourly table of a year",
		ours: exporting(YEAR, { format: "csv", every_ms: 3_600_000 }),
		peer: inPython("pandas", "write_hourly_csv", YEAR),
	},
];
