import { randomBytes } from "node:crypto";
import { gzipSync } from "node:zlib";
import { LIMITS } from "@sensocto/protocol";
import { fill, outcomeOf, type Rig, slowJson, times } from "./rig.ts";
import { edfOf, importFile, iso, START } from "./stored-files.ts";

const DAY_MS = 86_400_000;
const DAY = `from=${iso(START)}&to=${iso(START + DAY_MS)}`;

/** Files are streamed, so a larger one takes more turns of the event loop, but not longer ones. */
const FILE_BYTES = 8e6;

export async function importCases(rig: Rig): Promise<void> {
	const group = "imports and uploads";
	if (!rig.selects(group)) return;
	const csv = `time,a,b\n${fill(FILE_BYTES, (n) => `${START + n},1,2`, "\n")}`;
	const point = (n: number): string =>
		`<trkpt lat="1" lon="2"><time>${iso(START + 1_000 * n)}</time></trkpt>`;
	const files = {
		"long.csv": csv,
		"long.csv.gz": gzipSync(csv),
		"wide.csv": `time,${times(256, (n) => `c${n}`)}\n${fill(FILE_BYTES, (n) => `${START + n},${times(256, () => 1)}`, "\n")}`,
		"widest.csv": `time,${times(4_000, (n) => `c${n}`)}\n${times(400, (n) => `${START + n},${times(4_000, () => 1)}`).join("\n")}`,
		"one-line.csv": fill(FILE_BYTES, () => "1"),
		"rows.ndjson": fill(FILE_BYTES, (n) => `{"time":${START + n},"a":1}`, "\n"),
		"rows.json": `[${fill(FILE_BYTES, (n) => `{"time":${START + n},"a":1}`)}]`,
		"keys.json": slowJson(FILE_BYTES)["distinct keys"]!,
		"track.gpx": `<?xml version="1.0"?><gpx><trk><trkseg>${fill(FILE_BYTES, point, "")}</trkseg></trk></gpx>`,
		"leads.edf": edfOf(
			times(64, (n) => `EEG ${n}`),
			240,
		),
	};
	let serial = 0;
	for (const [name, content] of Object.entries(files))
		await rig.measure(
			group,
			name,
			async () => {
				const reply = await importFile(rig, name, content, `file-${serial++}`);
				return `${outcomeOf(reply)} ${reply.body.import?.state ?? ""}`.trim();
			},
			true,
		);
	const { room } = await rig.ok("POST", "/api/rooms", { name: "Files" });
	const sound = Buffer.concat([Buffer.from("RIFF\0\0\0\0WAVEfmt "), randomBytes(50e6)]);
	await rig.measure(group, "room file of 50 MB", async () =>
		outcomeOf(await rig.send("POST", `/api/rooms/${room.id}/files?name=a.wav`, sound)),
	);
}

export async function queryCases(rig: Rig): Promise<void> {
	const group = "queries";
	if (!rig.selects(group)) return;
	const beats = (count: number, stepMs: number, meanMs = stepMs) =>
		`time,rr\n${times(count, (n) => `${START + n * stepMs},${meanMs + Math.round(30 * Math.sin(1.3 * n))}`).join("\n")}`;
	const breaths = `time,respiration\n${times(36_000, (n) => `${START + 100 * n},${Math.sin(n / 7).toFixed(2)}`).join("\n")}`;
	const members = times(20, (n) => `member-${n}`);
	const files = [
		["beats", "rr.csv", beats(600_000, 140, 800)],
		["day", "rr.csv", beats(299_000, 280)],
		["ecg", "ecg.edf", edfOf(["ECG"], 7_200)],
		...members.map((id) => [id, "breathing.csv", breaths] as const),
	] as const;
	for (const [sensor, name, content] of files) outcomeOf(await importFile(rig, name, content, sensor));
	const many = times(500, (n) => `s${n}`);
	const values = Buffer.from(many.map((id) => `${id} ${times(20, (n) => `a${n}=1`)}`).join("\n"));
	await rig.ok("POST", "/write", values);
	const { room } = await rig.ok("POST", "/api/rooms", { name: "Queries", is_public: true });
	for (const id of ["beats", ...many]) await rig.ok("POST", `/api/rooms/${room.id}/sensors/${id}`);
	for (let n = 0; n < 1_000; n++)
		await rig.ok("POST", `/api/rooms/${room.id}/annotations`, {
			at: Date.now(),
			sensor_id: "beats",
			audience: "author",
			data: { text: "a".repeat(2_000) },
		});
	const record = async (sensors: string[], ms: number): Promise<string> =>
		(await rig.ok("POST", "/api/recordings", { name: "R", sensors, from: iso(START), to: iso(START + ms) }))
			.recording.id;
	const [day, group20] = [await record(["beats", "ecg"], DAY_MS), await record(members, 3_600_000)];
	// A session records only sensors that are online, and the steps above can take minutes.
	await rig.ok("POST", "/write", values);
	const { session } = await rig.ok("POST", `/api/rooms/${room.id}/sessions`, {
		name: "S",
		plan: [{ name: "Rest" }],
	});
	const { attributes } = (await rig.ok("GET", "/api/sensors/ecg")).sensor;
	const ecg = attributes.find(
		({ attribute_type }: Record<string, string>) => attribute_type === "ecg",
	).attribute_id;

	const requests = {
		"export of 500 sensors": `GET /api/export?sensors=${many}&attributes=a0`,
		"export of an account": "GET /api/me/export",
		"My data": "GET /api/me/data",
		"history of 20 000 points": `GET /api/sensors/ecg/attributes/${ecg}/history?${DAY}&max_points=${LIMITS.historyPoints}`,
		"extent of a sensor": "GET /api/sensors/ecg/extent",
		"statistics of 400 days by hour": `GET /api/sensors/ecg/attributes/${ecg}/statistics?from=${iso(START - 398 * 86_400_000).slice(0, 10)}&to=${iso(START + 86_400_000).slice(0, 10)}&every=hour&meter=lifetime&zone=Europe/Berlin`,
		"summary of an ECG": `GET /api/sensors/ecg/attributes/${ecg}/summary?${DAY}`,
		"spectrum of 600 000 samples": `GET /api/sensors/beats/attributes/rr/spectrum?${DAY}&segment=65536`,
		"HRV of 299 000 beats": "GET /api/sensors/day/analysis/hrv",
		"HRV of 600 000 beats": "GET /api/sensors/beats/analysis/hrv",
		"HRV of an ECG": "GET /api/sensors/ecg/analysis/hrv",
		"synchrony of 20 people": `GET /api/analysis/synchrony?sensors=${members}&from=${iso(START)}&to=${iso(START + 900_000)}`,
		"synchrony of a day": `GET /api/analysis/synchrony?sensors=beats,day&kind=heart+rate&${DAY}`,
		"report of 600 000 beats": `GET /api/reports/${day}?only=people`,
		"conditions of 20 people": `GET /api/reports/conditions?sensors=${members}`,
		"conditions in a day of codes": "GET /api/reports/conditions/csv?sensors=beats&attribute=rr",
		"report of 20 people as CSV": `GET /api/reports/${group20}/csv`,
		comparison: `GET /api/reports/${session.id}/comparison?person=sensor:${session.participants[0].sensors[0]}`,
		progress: `GET /api/progress?limit=30&person=sensor:${session.participants[0].sensors[0]}`,
		"progress of 20 people": `GET /api/progress/summaries?people=${members.map((id) => `sensor:${id}`)}`,
		search: "GET /api/search?q=s&limit=50",
		"search for many words": `GET /api/search?q=${times(50, () => "a").join("+")}&limit=50`,
		"removal of a control": "DELETE /api/sensors/beats/attributes/rr/control?restore=true",
		"state of a command": `GET /api/sensors/beats/attributes/rr/commands/${crypto.randomUUID()}?wait_s=1`,
		"list of sensors": "GET /api/sensors",
		"list of older sensors": "GET /api/older-sensors?q=a",
		"list of rooms": "GET /api/rooms?sensors=true",
		"list of public rooms": "GET /api/rooms/public?sensors=true",
		alerts: "GET /api/alerts?limit=500",
		people: `GET /api/people?ids=${times(100, () => crypto.randomUUID())}`,
		"annotations of a room": `GET /api/rooms/${room.id}/annotations`,
		"annotations of a sensor": "GET /api/sensors/beats/annotations",
		"notes of a sensor": "GET /api/sensors/beats/notes",
		"annotated sensors": `GET /api/rooms/${room.id}/annotated-sensors?at=${Date.now()}`,
		ticket: `GET /api/rooms/${room.id}/ticket`,
		"stream of 4 000 signals": `GET /api/stream?sensors=${many}&attributes=${times(8, (n) => `a${n}`)}&duration_s=0.1`,
		dashboard: "GET /api/admin/overview",
		"crash of a worker": "POST /api/admin/workers/HomeostaticTuner/crash",
		"table of sensors": "GET /api/admin/resources/sensors?limit=200",
		"deletion of samples": `DELETE /api/sensors/ecg/samples?${DAY}`,
		"deletion of data": `DELETE /api/sensors/day/data?${DAY}`,
	};
	const repairs = [
		["shift", "ecg", { by_ms: -1 }],
		["rescale", "day", { attribute: "rr", offset: 1 }],
		["missing", "day", { attribute: "rr", min: 280, max: 280 }],
	] as const;
	for (const [repair, sensor, body] of repairs)
		await rig.measure(group, `repair of samples: ${repair}`, async () =>
			outcomeOf(await rig.send("POST", `/api/sensors/${sensor}/samples/${repair}`, body, rig.token)),
		);
	for (const [name, request] of Object.entries(requests)) {
		const [method, route] = request.split(" ") as [string, string];
		await rig.measure(group, name, async () =>
			outcomeOf(await rig.send(method, route, undefined, route.includes("/admin/") ? "" : rig.token)),
		);
	}
	const nested = `a: [${fill(LIMITS.scenarioBytes - 10, () => "{a: 1}")}]`;
	await rig.measure(group, "scenario of 256 kB", async () =>
		outcomeOf(await rig.send("POST", "/api/simulator/validate", { yaml: nested }, "")),
	);
}
