import { rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { RoomView } from "@sensocto/protocol";
import type { Report } from "@sensocto/protocol/schemas";
import { findExternalData } from "@sensocto/testkit";
import { CHROMIUM_ARGS, chromiumPath, fakeMediaArgs } from "./fixtures/chromium.ts";
import { type CameraRow, readRecording, toVideo } from "./fixtures/recorded-phone.ts";
import { joinAsGuest } from "./fixtures/room.ts";
import { SlowLink } from "./fixtures/slow-link.ts";
import { expect, test } from "./fixtures/test.ts";

const DATA = findExternalData("data/phones");
const VIDEO = path.join(tmpdir(), `sensocto-same-result-${process.pid}.y4m`);
const SESSION_S = 120;
/** The link's delay during each equal part of the session, in ms. */
const DELAYS_MS = [660, 500, 340, 180, 20, 820, 20, 420];

test.skip(DATA === undefined, "needs the phone recordings");
test.use({
	settings: { SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0", SIMULATOR_ENABLED: "false" },
	framesPerSecond: null,
	launchOptions: {
		executablePath: chromiumPath(),
		args: [...CHROMIUM_ARGS, ...fakeMediaArgs(30), `--use-file-for-fake-video-capture=${VIDEO}`],
	},
});

let link: SlowLink | undefined;
test.afterEach(() => link?.close());
test.afterAll(() => rmSync(VIDEO, { force: true }));

// The three phones share the browser's camera and one session, so that their reports cover the same beats.
test("a recording gives the same report on a plain phone, a slow phone and a link with varying delay", async ({
	browser,
	platform,
}) => {
	test.setTimeout(480_000);
	const frames = readRecording<CameraRow>(path.join(DATA!, "pulse/uw-6r.csv.gz"));
	writeFileSync(VIDEO, toVideo(frames.filter(({ time_ms }) => time_ms < 420_000)));
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", {
		name: "Practice",
		calls_enabled: false,
	});
	const { address } = await platform.api<{ address: string }>("/api/share");
	link = await SlowLink.open(address);
	link.delayMs = 820;
	const join = async (name: string, url: string) => {
		const phone = await browser.newPage({ ignoreHTTPSErrors: true, viewport: { width: 390, height: 664 } });
		await joinAsGuest(phone, `${url}/R/${room.join_code}`, name, ["pulse"]);
		await expect(phone.getByTestId("own-quality")).toHaveText("Pulse: Good signal", { timeout: 90_000 });
		return phone;
	};
	const phones = [await join("Delayed", link.url), await join("Plain", address), await join("Slow", address)];
	const devTools = await phones[2]!.context().newCDPSession(phones[2]!);
	await devTools.send("Emulation.setCPUThrottlingRate", { rate: 4 });

	const { session } = await platform.api<{ session: { id: string } }>(
		`/api/rooms/${room.id}/sessions`,
		"POST",
		{
			name: "Evening",
			plan: [{ name: "Paced", duration_s: SESSION_S, paced: true }],
		},
	);
	for (const delayMs of DELAYS_MS) {
		link.delayMs = delayMs;
		await sleep((1_000 * SESSION_S) / DELAYS_MS.length);
	}
	for (const phone of phones) await expect(phone.getByTestId("own-quality")).toHaveText("Pulse: Camera off");
	// The last beats are still on their way to the history.
	await sleep(5_000);

	const { report } = await platform.api<{ report: Report }>(`/api/reports/${session.id}`);
	const resultOf = (name: string) => {
		const { coherence, rmssd } = report.people.find((person) => person.name === name)!.phases[0]!;
		const results = `RMSSD ${rmssd.value ?? rmssd.problem}, coherence ${coherence.value ?? coherence.problem}`;
		process.stdout.write(`${name}: ${results}\n`);
		return { coherence: coherence.value ?? Number.NaN, rmssd: rmssd.value ?? Number.NaN };
	};
	const plain = resultOf("Plain");
	for (const name of ["Slow", "Delayed"]) {
		const { coherence, rmssd } = resultOf(name);
		expect.soft(Math.abs(rmssd / plain.rmssd - 1), `${name}: RMSSD`).toBeLessThanOrEqual(0.05);
		expect.soft(Math.abs(coherence - plain.coherence), `${name}: coherence`).toBeLessThanOrEqual(3);
	}
});
