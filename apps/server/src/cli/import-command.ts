import { access, constants, readFile, stat } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { importResponseSchema, ResponseBody } from "@sensocto/protocol/schemas";
import { postFiles } from "./post-files.ts";

type Import = ResponseBody<typeof importResponseSchema>["import"];

const USAGE = `Usage: sensocto import FILE... [--url URL] [--token T] [--sensor ID] [--zone Europe/Berlin]
                       [--start 2026-01-31T09:00:00Z] [--rate HZ] [--date-order day|month]
                       [--time-unit ns|us|ms|s|min|h|d] [--decimal point|comma]
                       [--signals '{"CH1": {"type": "ecg"}}'] [--recipe FILE] [--replace IMPORT_ID]`;

const POLL_MS = 300;

/** Maps the command-line options that are passed to the server unchanged to their form field names. */
const FIELDS = {
	sensor: "sensor",
	zone: "zone",
	start: "start",
	rate: "rate",
	"date-order": "date_order",
	"time-unit": "time_unit",
	decimal: "decimal",
	signals: "signals",
	replace: "replace",
} as const;

/** `sensocto import FILE…`: imports recordings into a running server. Returns the exit code. */
export async function importCommand(args: readonly string[]): Promise<number> {
	const text = { type: "string" } as const;
	const { positionals: files, values } = parseArgs({
		args: [...args],
		allowPositionals: true,
		options: {
			url: text,
			token: text,
			sensor: text,
			zone: text,
			start: text,
			rate: text,
			"date-order": text,
			"time-unit": text,
			decimal: text,
			signals: text,
			recipe: text,
			replace: text,
		},
	});
	if (files.length === 0) {
		console.error(USAGE);
		return 64;
	}
	const fields = new Map<string, string>();
	for (const [option, field] of Object.entries(FIELDS)) {
		const value = values[option as keyof typeof FIELDS];
		if (value !== undefined) fields.set(field, value);
	}
	for (const file of files.concat(values.recipe ?? [])) {
		try {
			await access(file, constants.R_OK);
			if ((await stat(file)).isDirectory()) {
				console.error(`${file} is a folder. Specify the files in it instead.`);
				return 1;
			}
		} catch {
			console.error(`${file} cannot be read. Check the file name and permissions.`);
			return 1;
		}
	}
	if (values.recipe !== undefined) fields.set("recipe", await readFile(values.recipe, "utf8"));
	const url = (values.url ?? `http://127.0.0.1:${process.env.PORT || 4000}`).replace(/\/+$/, "");
	const headers: Record<string, string> =
		values.token === undefined ? {} : { authorization: `Bearer ${values.token}` };
	const request: ImportRequest = async (method, at) =>
		importOf(await fetch(`${url}/api/imports${at}`, { method, headers }));
	try {
		const response = await postFiles(`${url}/api/imports?wait=0`, headers, { fields, files });
		return await follow(request, await importOf(response), url);
	} catch (error) {
		const { cause, message } = error as Error;
		console.error(
			cause instanceof Error ? `${url} is not reachable (${cause.message}). Is the server running?` : message,
		);
		return 1;
	}
}

async function importOf(response: Response): Promise<Import> {
	const answer = (await response.json()) as { import: Import; message: string };
	// The server's advice names a parameter of the socket protocol.
	if (response.status === 401)
		throw new Error(
			"The server needs a valid access token. Create one under Settings, and pass it with --token.",
		);
	if (!response.ok) throw new Error(answer.message);
	return answer.import;
}

type ImportRequest = (method: string, at: string) => Promise<Import>;

/** Shows the progress of an import until it finishes. SIGINT cancels the import. */
async function follow(request: ImportRequest, started: Import, url: string): Promise<number> {
	let latest = started;
	const cancel = (): void => void request("DELETE", `/${started.id}`).catch(() => {});
	process.once("SIGINT", cancel);
	while (latest.state === "waiting" || latest.state === "running") {
		if (process.stderr.isTTY)
			process.stderr.write(
				`\r${Math.round(latest.progress * 100)} %, ${latest.samples.toLocaleString("en")} samples `,
			);
		await sleep(POLL_MS);
		latest = await request("GET", `/${latest.id}`);
	}
	process.off("SIGINT", cancel);
	if (process.stderr.isTTY) process.stderr.write("\r\x1b[K");
	for (const { message } of latest.problems) console.error(message);
	if (latest.state !== "done") return 1;
	console.log(
		`${latest.samples.toLocaleString("en")} samples of ${latest.files.map(({ name }) => name).join(", ")}`,
	);
	if (latest.replaced > 0)
		console.log(`${latest.replaced.toLocaleString("en")} stored samples were replaced`);
	for (const { attributes, from, sensor_id, to } of latest.sensors)
		console.log(
			`${url}/sensors/${encodeURIComponent(sensor_id)}  ${attributes.join(", ")}  ${from} to ${to}`,
		);
	return 0;
}
