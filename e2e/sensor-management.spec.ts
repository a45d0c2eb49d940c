import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";
import { openLaneMenu } from "./fixtures/viewer.ts";

const ORANGERY = {
	id: "orangery",
	name: "Orangery",
	attributes: { temperature: { attribute_type: "temperature", sampling_rate: 10 } },
};

test("a sensor can be given a colour and an axis range, starred and hidden", async ({ page, device }) => {
	const sensor = await device(ORANGERY);
	sensor.play("temperature", () => 20);
	await page.goto("/sensors/orangery");
	const panel = page.getByTestId("attribute-temperature");
	await openLaneMenu(page, "temperature");
	await panel.getByTestId("attribute-care").click();
	await panel.getByLabel("Axis minimum").fill("0");
	await panel.getByLabel("Axis maximum").fill("50");
	await panel.getByLabel("pink").check();
	expect(await graveFindings(page)).toEqual([]);
	await panel.getByTestId("care-save").click();
	await expect(panel.getByRole("dialog")).toHaveCount(0);
	await openLaneMenu(page, "temperature");
	await panel.getByTestId("attribute-care").click();
	await expect(panel.getByLabel("Axis maximum")).toHaveValue("50");
	await expect(panel.getByLabel("pink")).toBeChecked();
	await panel.getByRole("button", { name: "Cancel" }).click();

	await page.getByTestId("star").click();
	await page.goto("/sensors?state=favorites");
	await expect(page.getByTestId("sensor-row")).toHaveText("Orangery");

	await page.getByTestId("sensor-row").click();
	await page.getByTestId("sensor-care").click();
	await page.getByLabel("Hide from lists").check();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("care-save").click();
	await expect(page.getByRole("dialog")).toHaveCount(0);
	await page.goto("/sensors?q=orangery");
	await expect(page.getByTestId("sensor-row").filter({ hasText: "Orangery" })).toHaveCount(0);
	await page.getByLabel("State").selectOption("hidden");
	await expect(page.getByTestId("sensor-row")).toHaveText("Orangery");
});

test("samples are deleted after confirmation and can be restored", async ({ page, device, platform }) => {
	const sensor = await device({ ...ORANGERY, id: "root-store", name: "Root store" });
	for (let i = 0; i < 100; i++) sensor.record("temperature", i, Date.now() - 20_000 + i * 100);
	sensor.stream.flush();
	const stored = async () =>
		(await platform.api<{ samples: number }>("/api/sensors/root-store/attributes/temperature/history"))
			.samples;
	await expect.poll(() => stored().catch(() => 0)).toBe(100);
	await page.goto("/sensors/root-store");
	await page.getByTestId("sensor-care").click();
	await page.getByText("Delete samples").click();
	await page.getByTestId("stretch").selectOption("all");
	await page.getByTestId("remove").click();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("confirm").click();
	await expect.poll(stored).toBe(0);
	await page.getByTestId("put-back").click();
	await expect.poll(stored).toBe(100);
	await expect(page.getByTestId("put-back")).toHaveCount(0);
});

test("samples are shifted, marked as missing and rescaled, and each edit is undone", async ({
	page,
	device,
	platform,
}) => {
	const sensor = await device({ ...ORANGERY, id: "attic", name: "Attic" });
	const t0 = Date.now() - 20_000;
	for (let i = 0; i < 100; i++) sensor.record("temperature", i % 10 === 5 ? 85 : 20, t0 + i * 100);
	sensor.stream.flush();
	const stored = () =>
		platform.api<object>(`/api/sensors/attic/attributes/temperature/history?from=${t0 - 600_000}`);
	await expect.poll(() => stored().catch(() => ({}))).toMatchObject({ t0, samples: 100 });
	await page.goto("/sensors/attic");
	const panel = page.getByTestId("figures");
	await expect(panel).toContainText("85.0");
	await page.getByTestId("sensor-care").click();
	await page.getByText("Repair samples").click();
	const form = page.getByTestId("repair");
	await form.getByLabel("Shift by").fill("2");
	await form.getByLabel("Unit").selectOption("Minutes");
	await form.getByLabel("Direction").selectOption("Earlier");
	await form.getByRole("button", { name: "Apply" }).click();
	const edits = page.getByTestId("edits").getByRole("listitem");
	await expect(edits).toContainText(["Samples shifted 2 min earlier: 100"]);
	await expect(panel).not.toContainText("85.0");
	await form.getByLabel("Action").selectOption("missing");
	await form.getByLabel("Value in").fill("85");
	await form.getByRole("button", { name: "Apply" }).click();
	await expect(edits).toContainText(["marked as missing: 10", "Samples shifted"]);
	expect(await stored()).toMatchObject({ t0: t0 - 120_000, samples: 90 });
	await form.getByLabel("Action").selectOption("rescale");
	await form.getByLabel("Multiply by").fill("0.5");
	await form.getByRole("button", { name: "Apply" }).click();
	await expect(edits.first()).toContainText("rescaled (× 0.5): 90");
	expect(await stored()).toMatchObject({ v: Array(90).fill(10) });
	expect(await graveFindings(page)).toEqual([]);
	// The oldest edit is undone first.
	for (const index of [2, 1, 0]) {
		await edits.nth(index).getByRole("button", { name: "Undo" }).click();
		await expect(edits.nth(index)).toContainText("Undone");
	}
	const v = Array.from({ length: 100 }, (_, i) => (i % 10 === 5 ? 85 : 20));
	expect(await stored()).toMatchObject({ t0, v });
});

test("an offline sensor is deleted with its last samples and can be restored", async ({ page, device }) => {
	const sensor = await device({ ...ORANGERY, id: "barn", name: "Barn" });
	for (let i = 0; i < 100; i++) sensor.record("temperature", i, Date.now() - 20_000 + i * 100);
	sensor.stream.flush();
	await page.goto("/sensors/barn");
	await expect(page.getByTestId("attribute-temperature")).toBeVisible();
	await sensor.drop();
	await page.getByTestId("sensor-care").click();
	await page.getByText("Delete samples").click();
	await page.getByTestId("stretch").selectOption("all");
	await page.getByTestId("remove").click();
	await page.getByTestId("confirm").click();
	await expect(page.getByRole("heading", { name: "This sensor was deleted" })).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("restore").click();
	await expect(page.getByTestId("attribute-temperature")).toBeVisible();
});

test("sensors can be linked, and a room flags values outside a sensor type's normal range", async ({
	page,
	device,
	platform,
}) => {
	const sensor = await device({ ...ORANGERY, id: "fern", name: "Fern" });
	sensor.play("temperature", () => 31);
	const other = await device({ ...ORANGERY, id: "moss", name: "Moss" });
	other.play("temperature", () => 20);
	await page.goto("/sensors/fern");
	await page.getByTestId("links").click();
	await page.getByLabel("Fern is").selectOption("derived from");
	await page.getByRole("combobox", { name: /^Sensor/ }).selectOption("Moss");
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("link").click();
	await expect(page.getByTestId("linked")).toHaveText("derived from Moss");
	await page.getByRole("button", { name: "Close" }).click();
	await page.getByTestId("linked").getByRole("link").click();
	await expect(page.getByTestId("linked")).toHaveText("source of Fern");

	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Greenhouse" });
	for (const id of ["fern", "moss"]) await platform.api(`/api/rooms/${room.id}/sensors/${id}`, "POST");
	await page.goto(`/rooms/${room.id}/settings`);
	const kind = page.getByTestId("kind");
	await kind.getByLabel("Maximum").fill("77");
	await kind.getByLabel("Unit").fill("°F");
	expect(await graveFindings(page)).toEqual([]);
	await kind.getByRole("button").click();
	await expect(kind.getByRole("button")).toHaveText("Saved");
	await page.getByRole("link", { name: "Back to the room" }).click();
	await expect(page.getByTestId("beyond")).toHaveText("above 25 °C");
});
