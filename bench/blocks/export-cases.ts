import { EXPORT_FORMATS } from "@sensocto/formats";
import { LIMITS } from "@sensocto/protocol";
import { ECG_HZ } from "../load/ecg-signal.ts";
import { type Rig, times } from "./rig.ts";
import { edfOf, importFile, iso, START } from "./stored-files.ts";

/** Exports in every format, and reads history that is slow to decode. Each request must succeed. */
export async function exportCases(rig: Rig): Promise<void> {
	const group = "exports and history";
	if (!rig.selects(group)) return;
	const store = async (sensor: string, name: string, content: string | Buffer): Promise<void> => {
		const { body, status } = await importFile(rig, name, content, sensor);
		if (status >= 300) throw new Error(`${name}: ${status} ${JSON.stringify(body).slice(0, 300)}`);
	};
	const table = (header: string, count: number, stepMs: number, cells: (n: number) => unknown): string =>
		`time,${header}\n${times(count, (n) => `${START + n * stepMs},${cells(n)}`).join("\n")}`;
	const point = (n: number): string =>
		`<trkpt lat="${1 + n / 1e6}" lon="2"><ele>3</ele><time>${iso(START + 1_000 * n)}</time></trkpt>`;
	await store("long-ecg", "ecg.edf", edfOf(["ECG"], 1_200));
	await store(
		"long-rr",
		"rr.csv",
		table("rr", 120_000, 800, (n) => 800 + (n % 7)),
	);
	await store(
		"long-track",
		"track.gpx",
		`<?xml version="1.0"?><gpx><trk><trkseg>${times(100_000, point).join("")}</trkseg></trk></gpx>`,
	);
	await store(
		"long-events",
		"events.csv",
		table("marker", 50_000, 100, (n) => `stimulus ${n % 5}`),
	);
	for (const half of ["a", "b"]) {
		const labels = times(250, (n) => `EEG ${half}${n}`);
		await store(`wide-${half}`, "leads.edf", edfOf(labels, 2_000 / ECG_HZ));
	}
	const longest: Record<string, string> = { rr: "long-rr", gpx: "long-track", events: "long-events" };
	for (const format of EXPORT_FORMATS) {
		const download = (sensors: string) => rig.ok("GET", `/api/export?sensors=${sensors}&format=${format}`);
		await rig.measure(group, `${format} of a long signal`, async () => {
			await download(longest[format] ?? "long-ecg");
		});
		// A format without waveforms needs a signal of its own, which leaves room for only half of them.
		await rig.measure(group, `${format} of many signals`, async () => {
			await download(`wide-a,${longest[format] ?? "wide-b"}`);
		});
	}

	const history = (sensor: string, ms: number) =>
		rig.ok(
			"GET",
			`/api/sensors/${sensor}/attributes/a/history?from=${iso(START)}&to=${iso(START + ms)}&max_points=${LIMITS.historyPoints}`,
		);
	const post = (sensor: string, from: number, count: number) =>
		rig.ok(
			"POST",
			`/api/sensors/${sensor}/data`,
			Buffer.from(`time,a\n${times(count, (n) => `${START + from + n},1`).join("\n")}`),
		);
	// A constant signal packs best, so one read from the database holds the most samples.
	await rig.measure(group, "constant signal at 1 kHz", async (turn) => {
		for (let part = 0; part < 5; part++) await post(`constant-${turn}`, part * 200_000, 200_000);
		await rig.ok("GET", `/api/export?sensors=constant-${turn}&format=edf`);
		await history(`constant-${turn}`, 1_000_000);
	});
	await rig.measure(group, "samples that were sent twice", async (turn) => {
		for (const from of [0, 500]) await post(`twice-${turn}`, from, 200_000);
		await rig.ok("GET", `/api/export?sensors=twice-${turn}&format=edf`);
		await history(`twice-${turn}`, 200_000);
	});
}
