import { MINUTE_MS } from "@sensocto/protocol";
import { breathingPerson } from "../../past-session.ts";
import type { ComparedServer } from "../compared-server.ts";
import { exportContent } from "../export-content.ts";
import type { RecordingClient } from "../recording-client.ts";
import { dayStart, iso, times } from "../script-times.ts";
import { importFile } from "./daily-imports.ts";

const START_MS = dayStart(3);
const RANGE = `from=${START_MS}&to=${START_MS + 10 * MINUTE_MS}`;
const EXTENSIONS = {
	csv: "csv",
	"csv-long": "csv",
	ndjson: "ndjson",
	edf: "edf",
	bids: "zip",
	events: "csv",
};

/** Returns a minute of an ECG at 250 Hz, with slower signals, markers and positions. */
function labRecording(): string {
	const lines = times(15_000, (index) => {
		const seconds = index / 250;
		const phase = (seconds + 0.04 * Math.sin(seconds)) % 0.85;
		const ecg =
			1.2 * Math.exp(-(((phase - 0.2) / 0.012) ** 2)) + 0.2 * Math.exp(-(((phase - 0.45) / 0.05) ** 2));
		const every = (samples: number, cell: string | number): string | number =>
			index % samples === 0 ? cell : "";
		const cells = [
			START_MS + 4 * index,
			ecg.toFixed(3),
			every(25, (20 + Math.sin(seconds)).toFixed(2)),
			every(250, (33 + seconds / 100).toFixed(2)),
			every(5_000, index === 0 ? "Baseline" : "Anna coughs"),
			every(2_500, (46.9 + seconds / 1e4).toFixed(4)),
			every(2_500, 7.4),
		];
		return cells.join(",");
	});
	return `time,ECG [mV],grip_force [N],Skin temp [°C],Marker,lat,lon\n${lines.join("\n")}`;
}

/** Returns the beat intervals of a person whose long exhalations change the interval within one beat. */
function deepBreaths(): string {
	const breath = [620, 610, 600, 610, 630, 1_080, 980, 850, 720, 650, 630];
	return times(200, (beat) => Math.round(breath[beat % breath.length]! + 8 * Math.sin(beat * beat))).join(
		"\n",
	);
}

/** Reads imported recordings in every way: exports, imports of these, history queries and analyses. */
export async function storedHistory(server: ComparedServer): Promise<void> {
	const client = server.client("history");
	if (server.run === 0) {
		await importFile(client, "lab.csv", labRecording(), { sensor: "lab" });
		for (const [sensor, rate] of Object.entries({ anna: 12, ben: 17 }))
			await importFile(client, `${sensor}.csv`, breathingPerson(START_MS, rate, ["rr", "respiration"]), {
				sensor,
			});
	}
	await importFile(client, "rr.txt", deepBreaths(), { sensor: "deep", start: iso(START_MS) });
	await client.sensor("lab");
	await exportFiles(server.client("export"));
	await queries(client);
	await analyses(server.client("analysis"));
}

/** Downloads and records an export, and returns its file. */
async function download(client: RecordingClient, format: string, query: string): Promise<Buffer> {
	const route = `/api/export?format=${format}&${query}`;
	const { body, bytes, headers, status } = await client.unrecorded("GET", route);
	client.check(route, status === 200, body);
	const content = status === 200 ? await exportContent(format, bytes) : body;
	client.record(route, {
		status,
		type: headers["content-type"],
		file: headers["content-disposition"],
		content,
	});
	return bytes;
}

async function exportFiles(client: RecordingClient): Promise<void> {
	const roundTrip = async (format: string, extension: string, query: string): Promise<void> => {
		const file = await download(client, format, query);
		if (client.server.run > 0) return;
		const again = client.about(`${format} imported again`);
		const sensor = `from-${format}`;
		const start = ["bids", "rr"].includes(format) && { start: iso(START_MS) };
		await importFile(again, `export.${extension}`, file, { sensor, ...start });
		await again.sensor(sensor);
	};
	for (const [format, extension] of Object.entries(EXTENSIONS)) {
		await roundTrip(format, extension, "sensors=lab");
		await download(client, format, `sensors=anna,ben&${RANGE}`);
	}
	await roundTrip("gpx", "gpx", "sensors=lab");
	await roundTrip("rr", "txt", "sensors=anna");
	await download(client, "bids", "sensors=lab&details=keep&participants=P07");
	await download(
		client,
		"csv",
		`sensors=lab&attributes=ECG&from=${iso(START_MS)}&to=${iso(START_MS + 1_000)}`,
	);
	await client.outcome("HEAD", "/api/export?sensors=lab");
}

async function queries(client: RecordingClient): Promise<void> {
	const { attributes } = (await client.read("/api/sensors/lab")).sensor;
	for (const { attribute_id: id } of attributes) {
		const route = `/api/sensors/lab/attributes/${id}/history`;
		await client.get(`${route}?${RANGE}&max_points=200`);
		await client.get(`${route}?from=${iso(START_MS + 20_000)}&to=${iso(START_MS + 21_000)}`);
	}
	const week = `from=${dayStart(0)}&to=${dayStart(7)}`;
	await client.get(`/api/sensors/anna/attributes/respiration/history?${week}&max_points=1000`);
	await client.get("/api/sensors/anna/attributes/rr/history");
}

async function analyses(client: RecordingClient): Promise<void> {
	await client.get("/api/sensors/lab/analysis/hrv?beats=true");
	for (const options of ["", "&detrend=smoothness_priors", "&correction=none"])
		await client.get(`/api/sensors/anna/analysis/hrv?${RANGE}${options}`);
	const { problem, corrected_share } = await client.read("/api/sensors/deep/analysis/hrv");
	client.record("deep breaths", { problem, corrected_share });
	for (const kind of ["respiration", "heart%20rate"])
		await client.get(`/api/analysis/synchrony?sensors=anna,ben&kind=${kind}&${RANGE}`);
	await client.get("/api/reports/conditions?sensors=lab");
	await client.get("/api/reports/conditions/csv?sensors=lab");

	const from = START_MS + (client.server.run + 1) * MINUTE_MS;
	await client.post("/api/sensors/ben/attributes/rr/corrections", {
		kind: "exclude",
		from,
		to: from + 5_000,
	});
	await client.get("/api/sensors/ben/attributes/rr/corrections");
	await client.get(`/api/sensors/ben/analysis/hrv?${RANGE}`);
	await download(client, "rr", "sensors=ben");

	const recording = await client.server.once("recording", async () => {
		const range = { from: iso(START_MS), to: iso(START_MS + 10 * MINUTE_MS) };
		return (await client.post("/api/recordings", { name: "Pair", sensors: ["anna", "ben"], ...range }))
			.recording.id;
	});
	await client.get(`/api/reports/${recording}`);
}
