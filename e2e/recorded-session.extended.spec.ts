import { rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { RoomView } from "@sensocto/protocol";
import type { Report } from "@sensocto/protocol/schemas";
import { findExternalData } from "@sensocto/testkit";
import { CHROMIUM_ARGS, chromiumPath, fakeMediaArgs } from "./fixtures/chromium.ts";
import {
	addMotionSensors,
	type CameraRow,
	type MotionRow,
	readRecording,
	toVideo,
	watchCamera,
} from "./fixtures/recorded-phone.ts";
import { joinAsGuest } from "./fixtures/room.ts";
import { expect, test } from "./fixtures/test.ts";

const DATA = findExternalData("data/phones");
const VIDEO = path.join(tmpdir(), `sensocto-fingertip-${process.pid}.y4m`);
const SESSION_MS = 70_000;

test.skip(DATA === undefined, "needs the phone recordings");
test.use({
	settings: { SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0" },
	launchOptions: {
		executablePath: chromiumPath(),
		args: [...CHROMIUM_ARGS, ...fakeMediaArgs(30), `--use-file-for-fake-video-capture=${VIDEO}`],
	},
});

const playback = new AbortController();
test.afterEach(() => playback.abort());
test.afterAll(() => rmSync(VIDEO, { force: true }));

const mean = (values: readonly number[]): number =>
	values.reduce((sum, value) => sum + value) / values.length;

test("real recordings of a fingertip and of breathing give a report that agrees with their references", async ({
	browser,
	platform,
}) => {
	test.slow();
	const frames = readRecording<CameraRow>(path.join(DATA!, "pulse/welltory-16.csv.gz"));
	const motion = readRecording<MotionRow>(path.join(DATA!, "breath/paced-1-12s.csv.gz"));
	writeFileSync(VIDEO, toVideo(frames));
	const { address } = await platform.api<{ address: string }>("/api/share");
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", {
		name: "Practice",
		calls_enabled: false,
	});
	const link = `${address}/R/${room.join_code}`;
	const newPhone = () => browser.newPage({ ignoreHTTPSErrors: true, viewport: { width: 390, height: 664 } });

	const belly = await newPhone();
	await belly.context().grantPermissions(["accelerometer", "gyroscope"]);
	const play = await addMotionSensors(belly);
	await joinAsGuest(belly, link, "Ada", ["breath"]);
	await expect(belly.getByTestId("own-quality")).toHaveText("Breathing: No signal");
	const playing = play(motion, playback.signal);

	const finger = await newPhone();
	const playedMs = await watchCamera(finger);
	await joinAsGuest(finger, link, "Bo", ["pulse"]);
	await expect(finger.getByTestId("own-quality")).toHaveText("Pulse: Good signal");
	const fromMs = await playedMs();
	const { session } = await platform.api<{ session: { id: string } }>(
		`/api/rooms/${room.id}/sessions`,
		"POST",
		{
			name: "Evening",
			plan: [{ name: "Rest", duration_s: SESSION_MS / 1_000, paced: false }],
		},
	);
	await expect(belly.getByTestId("own-quality")).toHaveText("Breathing: Good signal", {
		timeout: SESSION_MS,
	});
	for (const phone of [finger, belly])
		await phone.getByRole("link", { name: "Open my report" }).click({ timeout: 2 * SESSION_MS });
	playback.abort();
	await playing;

	const intervals = frames
		.filter(({ ref_rr_ms, time_ms }) => ref_rr_ms > 0 && time_ms >= fromMs && time_ms < fromMs + SESSION_MS)
		.map(({ ref_rr_ms }) => ref_rr_ms);
	const rmssd = Math.sqrt(
		mean(intervals.slice(1).map((interval, index) => (interval - intervals[index]!) ** 2)),
	);
	const { report } = await platform.api<{ report: Report }>(`/api/reports/${session.id}`);
	for (const [name, measure, reference, tolerance] of [
		["Ada", "breathing_rate", motion[0]!.ref_per_min, 0.5],
		["Bo", "heart_rate", 60_000 / mean(intervals), 2],
		["Bo", "rmssd", rmssd, Math.max(10, 0.2 * rmssd)],
	] as const) {
		const { value } = report.people.find((person) => person.name === name)!.phases[0]![measure];
		const message = `${measure}: ${value}, reference ${reference.toFixed(1)}`;
		expect.soft(Math.abs((value ?? Number.NaN) - reference), message).toBeLessThanOrEqual(tolerance);
	}
	expect(report.people.find(({ name }) => name === "Bo")?.beat_source).toBe("ppg");
	await expect(finger.getByTestId("report-person")).toContainText(/6\d/);
	await expect(belly.getByTestId("report-person")).toContainText(/[45]\.\d/);
});
