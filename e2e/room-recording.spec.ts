import { graveFindings } from "./fixtures/axe-violations.ts";
import { confirmSignInLink } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { AUTH_MODE: "required" } });

test("a room's recording gains a latecomer, whose signals stay readable after a removal", async ({
	browser,
	page,
	platform,
}) => {
	const headers = { origin: platform.url };
	// The first account is the admin, whom a pause limits less.
	const admin = await browser.newContext({ baseURL: platform.url });
	await confirmSignInLink(await admin.newPage(), "admin@example.org", "/");
	await admin.close();
	await confirmSignInLink(page, "evening@example.org", "/");
	const { room } = await (
		await page.request.post("/api/rooms", { data: { name: "Evening" }, headers })
	).json();
	await page.goto(`/rooms/${room.id}`);
	await page.getByTestId("record").click();
	await page.getByTestId("record-start").click();
	await expect(page.getByTestId("record-stop")).toBeVisible();

	const guest = await browser.newContext({ baseURL: platform.url });
	const post = (path: string, data: object) =>
		guest.request.post(path, { data, headers, failOnStatusCode: true });
	const { token } = await (await post("/api/auth/guest", { name: "Bo" })).json();
	const feed = (heartrate: number) => post(`/api/sensors/late-strap/data?token=${token}`, { heartrate });
	await post("/api/rooms/join", { code: room.join_code });
	await feed(60);
	await post(`/api/rooms/${room.id}/sensors/late-strap`, {});
	for (const heartrate of [61, 65, 63]) await feed(heartrate);
	await page.getByTestId("record-stop").click();
	await expect(page.getByTestId("recorded")).toBeVisible();

	await page.goto(`/rooms/${room.id}/settings`);
	await page.getByRole("button", { name: "Remove Bo" }).click();
	await page.getByTestId("confirm").click();
	await expect(page.getByTestId("new-invite-link")).toBeVisible();
	const { room: renewed } = await (await page.request.get(`/api/rooms/${room.id}`)).json();
	expect(renewed.join_code).not.toBe(room.join_code);
	await expect(page.getByTestId("new-invite-link")).toContainText(renewed.join_code);
	expect(await graveFindings(page)).toEqual([]);

	await page.goto("/recordings");
	await expect(page.getByRole("button", { name: "Export late-strap" })).toBeVisible();
	await page.getByRole("link", { name: "Open" }).click();
	await expect(page.getByRole("link", { name: "View signals" })).toHaveAttribute("href", /late-strap/);
	await page.goto("/sensors/late-strap");
	await expect(page.getByText(/^\s*Sharing stopped at/)).toBeVisible();
	await guest.close();
});

test.describe("without accounts", () => {
	test.use({ settings: { SIMULATOR_ENABLED: "false" } });

	test("Annotate lists only the sensors that are present", async ({ device, page, platform }) => {
		const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", {
			name: "Annotated",
		});
		const attributes = { heartrate: { attribute_type: "heartrate", sampling_rate: 2 } };
		const [staying, leaving] = [
			await device({ id: "staying", attributes }),
			await device({ id: "leaving", attributes }),
		];
		for (const belt of [staying, leaving]) {
			belt.play("heartrate", () => 60);
			await platform.api(`/api/rooms/${room.id}/sensors/${belt.id}`, "POST", {});
		}
		await page.goto(`/rooms/${room.id}`);
		await page.getByTestId("mark").click();
		const choices = page.getByTestId("mark-sensor").getByRole("option");
		await expect(choices).toHaveText(["everyone", "staying", "leaving"]);
		await page.getByRole("button", { name: "Cancel" }).click();
		await leaving.drop();
		await page.getByTestId("mark").click();
		await expect(choices).toHaveText(["everyone", "staying"]);
	});
});
