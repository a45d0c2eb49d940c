import { graveFindings } from "./fixtures/axe-violations.ts";
import { signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

test.use({ settings: WITH_ACCOUNTS });

test("a guest joins by code and is made a viewer, and a deleted room is restored", async ({
	browser,
	page,
	platform,
}) => {
	await signIn(page, "noa@example.org", "/rooms/new");
	await page.getByLabel("Name").fill("Quartet");
	await page.getByTestId("send").click();
	await page.getByTestId("invite").click();
	const code = (await page.getByTestId("code").textContent())!;
	await page.getByRole("button", { name: "Close" }).click();
	await page.getByTestId("room-settings").click();
	await expect(page.getByText("Owner", { exact: true })).toBeVisible();

	const friend = await browser.newContext({
		baseURL: platform.url,
		viewport: { width: 390, height: 844 },
		hasTouch: true,
		isMobile: true,
	});
	const phone = await friend.newPage();
	await phone.goto("/");
	await phone.getByTestId("room-code").fill(code.toLowerCase());
	expect(await graveFindings(phone)).toEqual([]);
	await phone.getByTestId("open-room").tap();
	await phone.getByTestId("guest-name").fill("Bo");
	await phone.getByTestId("send").tap();
	await expect(phone.getByTestId("join")).toBeVisible();
	await phone.getByRole("button", { name: "Watch" }).tap();
	await expect(phone.getByTestId("media-file")).toBeAttached();

	await page.getByLabel("Role of Bo").selectOption("viewer");
	await expect(phone.getByTestId("media-file")).toHaveCount(0);
	await expect(phone.getByTestId("mark")).toHaveCount(0);
	await phone.getByRole("button", { name: "Members", exact: true }).tap();
	await expect(phone.getByTestId("person-here").filter({ hasText: "Viewer" })).toBeVisible();
	await phone.getByTestId("join").tap();
	await expect(phone.getByTestId("send")).toBeVisible();
	await expect(phone.locator("[data-testid^=measure-], [data-testid=use-devices]")).toHaveCount(0);
	await friend.close();

	await page.getByTestId("delete-room").click();
	await expect(page.getByTestId("restore")).toBeVisible();
	await page.goto("/rooms");
	await page.getByText("Deleted rooms").click();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByRole("button", { name: "Restore Quartet" }).click();
	await expect(page.getByRole("heading", { name: "Quartet" })).toBeVisible();
});

test("an open room page follows changes to a sensor type's normal range", async ({ page, platform }) => {
	await signIn(page, "runner@example.org", "/rooms");
	const headers = { origin: platform.url };
	const made = await page.request.post("/api/rooms", { data: { name: "Run" }, headers });
	const { room } = (await made.json()) as { room: { id: string } };
	const { token } = (await (
		await page.request.post("/api/me/tokens", { data: { name: "belt" }, headers })
	).json()) as { token: string };
	const beat = setInterval(() => {
		const data = { heartrate: 171 };
		void page.request.post(`/api/sensors/running-belt/data?token=${token}`, { data }).catch(() => {});
	}, 1_000);
	await expect.poll(async () => (await page.request.get("/api/sensors/running-belt")).status()).toBe(200);
	await page.request.post(`/api/rooms/${room.id}/sensors/running-belt`, { headers });
	await page.goto(`/rooms/${room.id}`);
	await expect(page.getByTestId("tile").locator('[data-state="live"]').first()).toBeVisible();
	await expect(page.getByTestId("beyond")).toHaveCount(0);

	const { sensor } = (await (await page.request.get("/api/sensors/running-belt")).json()) as {
		sensor: { sensor_type: string };
	};
	const kind = `/api/rooms/${room.id}/sensor-types/${encodeURIComponent(sensor.sensor_type)}`;
	await page.request.put(kind, { data: { high: 150 }, headers });
	await expect(page.getByTestId("beyond")).toHaveText(/above 150/);
	await page.request.delete(kind, { headers });
	await expect(page.getByTestId("beyond")).toHaveCount(0);
	clearInterval(beat);
});
