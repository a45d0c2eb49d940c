import type { Page } from "@playwright/test";
import { readPlots } from "./fixtures/chart-probe.ts";
import { lobby, tileOf } from "./fixtures/lobby.ts";
import { expect, test } from "./fixtures/test.ts";

const HZ = 20;
const TEMPERATURE = { attribute_type: "temperature", sampling_rate: HZ };
const BREATHING = { attribute_type: "respiration", sampling_rate: HZ };

/** Counts the saturated pixels in a vertical strip of a plot. `left` and `right` are fractions of its width. */
async function colourful(page: Page, sensorId: string, left: number, right: number): Promise<number> {
	return tileOf(page, sensorId)
		.locator("canvas")
		.evaluate(
			(canvas: HTMLCanvasElement, [from, to]) => {
				const x = Math.round(canvas.width * from);
				const width = Math.max(1, Math.round(canvas.width * to) - x);
				const { data } = canvas.getContext("2d")!.getImageData(x, 0, width, canvas.height);
				let count = 0;
				for (let i = 0; i < data.length; i += 4) {
					const [r, g, b] = [data[i]!, data[i + 1]!, data[i + 2]!];
					if (Math.max(r, g, b) - Math.min(r, g, b) > 90) count++;
				}
				return count;
			},
			[left, right] as const,
		);
}

test("no line is drawn across a gap of more than three intervals", async ({ page, device }) => {
	const sensor = await device({ id: "gap-1", attributes: { respiration: BREATHING } });
	const from = Date.now() - 8000;
	const [first, last] = [2 * HZ, 5 * HZ];
	sensor.play("respiration", (i) => (i > first && i < last ? undefined : 50 + 40 * Math.sin(i / 4)), from);
	await page.goto(lobby("gap-1"));
	// This window contains the gap even if the page loads slowly.
	await page.getByTestId("time-window").selectOption({ label: "30 s" });
	await expect.poll(async () => (await readPlots(page)).get("gap-1")?.points ?? 0).toBeGreaterThan(4 * HZ);
	const frozenAt = await page.evaluate(() => {
		document.querySelector<HTMLElement>('[data-testid="time-freeze"]')!.click();
		return performance.timeOrigin + performance.now();
	});
	const gap = { from: from + 2000, to: from + 5000 };
	// Samples from before the freeze may still be in transit. After they arrive, only this gap remains.
	await expect.poll(async () => (await readPlots(page)).get("gap-1")?.gaps).toEqual([gap]);

	const share = (at: number): number => 1 - (frozenAt - at) / 30_000;
	// The plot's edge lags by a fraction of a second, so skip one second at each end of the gap.
	expect(await colourful(page, "gap-1", share(gap.from + 1000), share(gap.to - 1000))).toBe(0);
	expect(await colourful(page, "gap-1", share(gap.to + 1000), share(gap.to + 2000))).toBeGreaterThan(0);
});

test("freezing, scrolling back and changing the window apply to all plots, and Space resumes", async ({
	page,
	device,
}) => {
	const ids = ["clock-1", "clock-2", "clock-3"];
	const from = Date.now() - 60_000;
	for (const id of ids) {
		const sensor = await device({ id, attributes: { respiration: BREATHING } });
		sensor.play("respiration", (i) => 50 + Math.sin(i / 9), from);
	}
	await page.goto(lobby("clock-"));
	const drawn = async (): Promise<number[]> => {
		const plots = await readPlots(page);
		return ids.map((id) => plots.get(id)?.lastDrawn ?? Number.NaN);
	};
	const points = async (): Promise<number[]> => {
		const plots = await readPlots(page);
		return ids.map((id) => plots.get(id)?.points ?? 0);
	};
	await expect.poll(async () => Math.min(...(await points()))).toBeGreaterThan(8 * HZ);

	await page.getByTestId("time-freeze").click();
	const behind = (least: number) =>
		expect
			.poll(async () =>
				Number(/^−(\d+(\.\d)?) s$/.exec(await page.getByTestId("time-behind").innerText())?.[1]),
			)
			.toBeGreaterThan(least);
	// Allow one sample of difference, because each device's clock offset estimate drifts by a few ms.
	const alike = (times: number[], others: number[]) =>
		times.every((at, index) => Math.abs(at - others[index]!) <= 1000 / HZ);
	// Wait for samples that were in transit at the freeze. All devices sample at the same times.
	await behind(3);
	const areTogether = async () => {
		const times = await drawn();
		return alike(
			times,
			times.map(() => Math.max(...times)),
		);
	};
	await expect.poll(areTogether).toBe(true);
	const held = await drawn();
	await behind(5);
	expect(alike(await drawn(), held)).toBe(true);
	await expect(tileOf(page, ids[0]!)).toContainText("frozen");

	await page.getByRole("button", { name: "Scroll back 5 s" }).click();
	const back = held.map((at) => at - 5000);
	await expect.poll(async () => alike(await drawn(), back)).toBe(true);

	await page.getByTestId("time-window").selectOption({ label: "30 s" });
	await expect.poll(async () => Math.min(...(await points()))).toBeGreaterThanOrEqual(29 * HZ);
	expect(Math.max(...(await points()))).toBeLessThanOrEqual(31 * HZ);

	await page.locator("h1").click();
	await page.keyboard.press("Space");
	await expect(page.getByTestId("time-live")).toHaveAttribute("aria-pressed", "true");
	await expect.poll(async () => (await drawn()).every((at, index) => at > held[index]!)).toBe(true);
});

test("hovering over one plot shows the value of every plot at that time", async ({ page, device }) => {
	const from = Date.now() - 12_000;
	for (const [order, id] of ["cursor-1", "cursor-2"].entries()) {
		const sensor = await device({ id, attributes: { temperature: TEMPERATURE } });
		sensor.play("temperature", (i) => 20 * order + i / 10, from);
	}
	await page.goto(lobby("cursor-"));
	await expect.poll(async () => (await readPlots(page)).get("cursor-2")?.points ?? 0).toBeGreaterThan(8 * HZ);
	await page.getByTestId("time-freeze").click();
	const plot = tileOf(page, "cursor-1").locator("canvas");
	await plot.hover({ position: { x: 120, y: 30 } });
	const label = (id: string) => tileOf(page, id).locator(".cross span");
	for (const id of ["cursor-1", "cursor-2"]) await expect(label(id)).toHaveText(/^\d+\.\d °C$/);
	const read = async (id: string): Promise<number> => Number.parseFloat((await label(id).textContent())!);
	// The ramps are 20 °C apart. Clock offset estimates differ by a few ms, so allow one sample (0.1 °C).
	const apart = async () => Math.abs((await read("cursor-2")) - (await read("cursor-1")) - 20);
	expect(await apart()).toBeLessThan(0.15);

	const before = await read("cursor-2");
	await tileOf(page, "cursor-1").getByRole("link").focus();
	await page.keyboard.press("Shift+ArrowLeft");
	await expect.poll(() => read("cursor-2")).toBeLessThan(before);
	expect(await apart()).toBeLessThan(0.15);
});
