import type { Page } from "@playwright/test";
import type { RoomView } from "@sensocto/protocol";
import type { SavedView } from "@sensocto/protocol/schemas";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

// Saved views appear on Home, which other files check.
test.use({ settings: {}, viewport: { width: 1280, height: 800 } });

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const title = (page: Page) => page.getByRole("heading", { level: 1 });

test("a new dashboard takes three actions, and a wall follows its changes", async ({
	context,
	page,
	platform,
}) => {
	await platform.api("/api/sensors/Shed/data", "POST", { temperature: 21.5, humidity: 63 });
	await page.goto("/sensors");
	await page.getByRole("link", { name: "New dashboard" }).click();
	await page.getByRole("checkbox", { name: /Shed/ }).check();
	expect(await graveFindings(page)).toEqual([]);
	await press(page, "Create dashboard");
	await expect(title(page)).toHaveText("Shed");
	await expect(page.getByRole("main")).toContainText("21.5");
	await expect(page.getByRole("button", { name: "Save changes" })).toHaveCount(0);

	const { pathname } = new URL(page.url());
	const wall = await context.newPage();
	await wall.goto(`${pathname}?wall=1`);
	await expect(wall.getByRole("main")).toContainText("21.5");

	await page.goto(`${pathname}?lanes=Shed/humidity;gauge;title=Damp&window=3600000`);
	await press(page, "Save changes");
	await expect(page).toHaveURL(pathname);
	await expect(page.getByRole("button", { name: "Save changes" })).toHaveCount(0);
	await expect(wall.getByRole("main")).toContainText("Damp");
	await expect(wall).toHaveURL(`${pathname}?wall=1`);
	const { view } = await platform.api<{ view: SavedView }>(`/api${pathname}`);
	expect(view).toMatchObject({ window_ms: 3_600_000, lanes: [{ show: "gauge" }] });

	await press(page, "Manage view");
	await page.getByLabel("Name").fill("Barn");
	await press(page, "Save");
	await expect(title(wall)).toHaveText("Barn");

	await press(page, "Manage view");
	await press(page, "Save as a copy");
	await press(page, "Save");
	await expect(title(page)).toHaveText("Copy of Barn");
	await page.goto(pathname);
	await press(page, "Manage view");
	await press(page, "Delete …");
	await press(page, "Delete");
	await expect(wall.getByText("This view is unavailable")).toBeVisible();
});

test("a fixed range opens and returns, and a room shows the view in the place of its signals", async ({
	page,
	platform,
}) => {
	await platform.api("/api/sensors/Porch/data", "POST", { temperature: 12.5 });
	const lanes = [{ sensor_id: "Porch", attribute_id: "temperature", show: "value", title: "Outside" }];
	const at = Date.now();
	const body = { name: "Morning", window_ms: 600_000, at, lanes };
	const { view } = await platform.api<{ view: SavedView }>("/api/views", "POST", body);
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", { name: "Garden" });
	await page.goto(`/views/${view.id}?window=60000`);
	await press(page, "Discard changes");
	await expect(page).toHaveURL(`/views/${view.id}?at=${at}&window=600000`);
	await expect(page.getByRole("button", { name: "Save changes" })).toHaveCount(0);

	await press(page, "Manage view");
	await press(page, "Show in a room");
	await press(page, "Garden");
	const dashboard = page.getByRole("region", { name: "Dashboard" });
	await expect(dashboard).toContainText("12.5");
	await platform.api(`/api/views/${view.id}`, "PUT", { ...body, name: "Evening" });
	await expect(dashboard.getByRole("heading", { name: "Evening" })).toBeVisible();
	await press(page, "Signals");
	await expect(page).toHaveURL(`/rooms/${room.id}?panel=signals`);

	await press(page, "Dashboard");
	await page.getByLabel("View to show").selectOption("No view");
	await expect(dashboard).toContainText("A host can show");
});
