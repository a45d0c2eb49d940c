import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { SeededRng } from "@sensocto/testkit";
import { parquetMetadata } from "hyparquet";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

const START = Date.UTC(2025, 0, 1);
const RATE_HZ = 256;
const SECONDS = 4_500;
const SAMPLES = RATE_HZ * SECONDS;
const RANGE = `from=${START}&to=${START + 1_000 * SECONDS}`;
const SIGNAL = "/api/sensors/night/attributes/eeg";
const WITHIN = { timeout: 60_000, interval: 50 };

let server: TestServer;
let ann: Caller;
let ben: Caller;

/** Returns an EDF file with noise and a tone, which changes from 10 to 20 Hz in the middle. */
function night(): Blob {
	const fields = [
		["0", 8],
		["X", 80],
		["X", 80],
		["01.01.2500.00.00", 16],
		[512, 52],
		[SECONDS, 8],
		[1, 8],
		[1, 4],
		["eeg", 96],
		["uV", 8],
		...[-1_000, 1_000, -32_768, 32_767].map((limit) => [limit, 8] as const),
		["", 80],
		[RATE_HZ, 40],
	] as const;
	const rng = new SeededRng(1);
	const samples = Int16Array.from({ length: SAMPLES }, (_, n) => {
		const hz = n < SAMPLES / 2 ? 10 : 20;
		return 10_000 * Math.sin((2 * Math.PI * hz * n) / RATE_HZ) + rng.int(-5_000, 5_000);
	});
	return new Blob([...fields.map(([text, width]) => String(text).padEnd(width)), samples]);
}

const headersOf = ({ token }: Caller) => ({ authorization: `Bearer ${token}` });
const jobs = async () => Number(/^sensocto_heavy_jobs (\d+)/m.exec(await ann.ok("GET", "/metrics"))![1]);

/** Sends a request of Ann's, and reads none of its response. */
const send = (path: string) =>
	get(server.url + path, { headers: headersOf(ann), agent: false }).on("error", () => {});

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	[ann, ben] = [await Caller.user(server, "Ann"), await Caller.user(server, "Ben")];
	await ben.feed("door", { level: 1 });
	const body = new FormData();
	body.set("sensor", "night");
	body.set("file", night(), "night.edf");
	const response = await fetch(`${server.url}/api/imports`, {
		method: "POST",
		body,
		headers: headersOf(ann),
	});
	const { id } = (await response.json()).import;
	const state = async () => (await ann.ok("GET", `/api/imports/${id}`)).import.state;
	await vi.waitFor(async () => expect(await state()).toBe("done"), WITHIN);
}, 180_000);
afterAll(() => server?.stop());

it.each(["", "&filter=highpass(x,1)"])(
	"computes the spectrogram of more samples than a spectrum can use%s",
	async (filter) => {
		const { count, spectrogram } = await ann.ok("GET", `${SIGNAL}/spectrogram?${RANGE}${filter}`);
		const { columns, step_hz } = spectrogram;
		expect(count).toBe(SAMPLES);
		expect([columns[0].from, columns.at(-1).to]).toEqual([START + 500, START + 1_000 * SECONDS - 500]);
		const peaks = columns.map(({ density }) => step_hz * density.indexOf(Math.max(...density)));
		expect(peaks).toHaveLength(375);
		expect([new Set(peaks.slice(0, 187)), new Set(peaks.slice(188))]).toEqual([new Set([10]), new Set([20])]);
	},
	120_000,
);

it("exports for another user while downloads are paused, and completes one that resumes", async () => {
	const downloads = Array.from({ length: 5 }, () => send("/api/export?sensors=night&format=parquet"));
	const responses = await Promise.all(downloads.map((download) => once(download, "response")));
	expect(await ben.status("/api/export?sensors=door&format=parquet")).toBe(200);
	const chunks = await (responses[0]![0] as IncomingMessage).toArray();
	expect(parquetMetadata(await new Blob(chunks).arrayBuffer()).num_rows).toBe(BigInt(SAMPLES));
	for (const download of downloads) download.destroy();
	await expect.poll(jobs, WITHIN).toBe(0);
}, 180_000);

it("serves small plots beside one user's large ones, and drops those when their client leaves", async () => {
	// Each of these would take minutes, and needs most of a user's memory.
	const sum = Array.from({ length: 100 }, (_, k) => `median(x+${k},1s)`).join("+");
	const filter = encodeURIComponent(`${sum}+sd(x,2h)+mean(x,2h)+highest(x,2h)`);
	const plots = Array.from({ length: 4 }, () => send(`${SIGNAL}/history?${RANGE}&filter=${filter}`));
	await expect.poll(jobs, WITHIN).toBe(plots.length);
	expect((await ben.ok("GET", "/api/sensors/door/attributes/level/history?filter=x*2")).v).toEqual([2]);
	const page = `${SIGNAL}/history?from=${START}&to=${START + 999}&filter=x*2`;
	expect((await ann.ok("GET", page)).samples).toBe(RATE_HZ);
	for (const plot of plots) plot.destroy();
	await expect.poll(jobs, WITHIN).toBe(0);
}, 120_000);

it("finds an outlier that EDF+ cannot store when it checks a download", async () => {
	const check = async (format: string) =>
		(
			await fetch(`${server.url}/api/export?sensors=night&format=${format}`, {
				method: "HEAD",
				headers: headersOf(ann),
			})
		).status;
	expect(await check("edf")).toBe(200);
	const outlier = { attribute_id: "eeg", payload: 3e6, timestamp: START + 1_000 * SECONDS };
	await ann.ok("POST", "/api/sensors/night/data", [outlier]);
	await expect.poll(() => check("edf"), WITHIN).toBe(422);
	expect(await check("bdf")).toBe(200);
}, 180_000);
