import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { SensoctoSocket } from "@sensocto/client";
import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { readTrends, watchTrends } from "./fixtures/chart-probe.ts";
import type { Platform } from "./fixtures/platform.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ viewport: { width: 1280, height: 800 } });

const PEAK = 987;
const sockets: SensoctoSocket[] = [];

test.afterEach(() => Promise.all(sockets.splice(0).map((socket) => socket.close())));

/** Connects a logger whose clock is `aheadMs` fast. Its methods take true times. */
async function connectLogger(platform: Platform, id: string, aheadMs: number) {
	const socket = new SensoctoSocket(platform.url);
	sockets.push(socket);
	socket.connect();
	const names = {
		sensor_id: id,
		sensor_name: id,
		sensor_type: "probe",
		connector_id: id,
		connector_name: id,
	};
	const channel = socket.channel(`sensocto:sensor:${id}`, names);
	await channel.join();
	const logger = {
		aheadMs,
		async sendTime() {
			for (let n = 0; n < 4; n++) await channel.push("ping", { sent_at: Date.now() + logger.aheadMs });
		},
		async send(readings: [atMs: number, value: number][]) {
			const batch = readings.map(([atMs, payload]) => ({
				attribute_id: "level",
				payload,
				timestamp: atMs + logger.aheadMs,
			}));
			channel.send("measurements_batch", batch);
			await channel.push("ping", {});
		},
	};
	return logger;
}

/** Returns the first plot's right edge, and the times at which it draws a value. */
async function plotted(page: Page, value: number): Promise<{ toMs: number; times: number[] }> {
	const [{ toMs, x, y } = { toMs: 0, x: [], y: [] }] = (await readTrends(page)).values();
	return { toMs, times: x.filter((_, index) => y[index] === value) };
}

/** The measured offset includes the delay of the send times. */
const near = (timeMs: number) => expect.closeTo(timeMs, -3.3);

async function exported(page: Page): Promise<string[][]> {
	await page.getByTestId("export").click();
	const download = page.waitForEvent("download");
	await page.getByTestId("export-save").click();
	const lines = (await readFile(await (await download).path(), "utf8")).split("\r\n");
	return lines.filter((line) => /^\d/.test(line)).map((line) => line.split(","));
}

for (const [name, aheadMs] of [
	["slow", -HOUR_MS],
	["fast", HOUR_MS],
] as const)
	test(`setting a ${name} clock moves nothing in an open viewer or its export`, async ({
		page,
		platform,
	}) => {
		const id = `clock-${name}`;
		const logger = await connectLogger(platform, id, aheadMs);
		await logger.sendTime();
		const peakMs = Date.now() - 2 * MINUTE_MS;
		await logger.send(
			Array.from({ length: 170 }, (_, n) => [peakMs + 1_000 * (n - 50), n === 50 ? PEAK : 1]),
		);
		await watchTrends(page);
		await page.goto(`/compare?signals=${id}/level&window=${5 * MINUTE_MS}`);
		await expect.poll(() => plotted(page, PEAK)).toMatchObject({ times: [near(peakMs)] });

		logger.aheadMs = 0;
		await logger.sendTime();
		const setMs = Date.now();
		await logger.send([[setMs, 2]]);
		await expect.poll(() => plotted(page, 2)).toMatchObject({ times: [near(setMs)] });
		await expect.poll(() => plotted(page, PEAK)).toMatchObject({ times: [near(peakMs)] });
		await page.reload();
		await expect.poll(() => plotted(page, PEAK)).toMatchObject({ times: [near(peakMs)] });
		const rows = await exported(page);
		expect(rows.filter((row) => row[2] === String(PEAK)).map((row) => Number(row[1]))).toEqual([
			near(peakMs),
		]);
	});

test("deleting the last hour deletes the hour that the viewer shows", async ({ page, platform }) => {
	const logger = await connectLogger(platform, "clock-deleted", HOUR_MS);
	await logger.sendTime();
	await logger.send([150, 90, 30].map((minutes) => [Date.now() - minutes * MINUTE_MS, minutes]));
	const stored = async () => (await exported(page)).map((row) => Number(row[2]));
	await page.goto("/sensors/clock-deleted");
	expect(await stored()).toEqual([150, 90, 30]);
	await page.getByTestId("sensor-care").click();
	await page.getByText("Delete samples").click();
	await page.getByTestId("remove").click();
	await page.getByTestId("confirm").click();
	await expect(page.getByTestId("range-statistics")).toContainText(/min\s*90/);
	await page.reload();
	expect(await stored()).toEqual([150, 90]);
});

test("the viewer follows an inferred offset at the device's times, until the owner confirms it", async ({
	page,
	platform,
}) => {
	const logger = await connectLogger(platform, "clock-inferred", HOUR_MS);
	const peakMs = Date.now();
	await logger.send([[peakMs, PEAK]]);
	await watchTrends(page);
	await page.goto(`/sensors/clock-inferred?window=${5 * MINUTE_MS}`);
	const expectPeak = (byMs: number): Promise<void> =>
		expect(async () => {
			const { times, toMs } = await plotted(page, PEAK);
			expect(times).toContainEqual(near(peakMs + byMs));
			expect(Math.abs(toMs - byMs - Date.now())).toBeLessThan(MINUTE_MS);
		}).toPass({ timeout: 30_000 });
	await expectPeak(HOUR_MS);
	const offer = page.getByTestId("clock-offer");
	await expect(offer).toContainText(/dated (1 h|60 min) in the future/);
	expect(await graveFindings(page)).toEqual([]);

	await offer.getByRole("button", { name: "Correct the times" }).click();
	await expect(offer).toBeHidden();
	await expectPeak(0);

	await page.getByTestId("sensor-care").click();
	await page.getByText("Device clock").click();
	await page.getByRole("button", { name: "Use the device's times" }).click();
	await expectPeak(HOUR_MS);

	await page.getByText("Delete samples").click();
	await page.getByTestId("remove").click();
	await page.getByTestId("confirm").click();
	await expect.poll(() => plotted(page, PEAK)).toMatchObject({ times: [] });
	await expect(page.getByTestId("put-back")).toBeInViewport();
});
