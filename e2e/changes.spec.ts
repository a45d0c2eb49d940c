import type { Browser, Page } from "@playwright/test";
import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { uuidV7 } from "../apps/server/src/infrastructure/database/uuid-v7.ts";
import { finishedPractice, pacedBeats } from "../apps/server/test/harness/finished-practice.ts";
import { lobby, tileOf } from "./fixtures/lobby.ts";
import { joinAsGuest } from "./fixtures/room.ts";
import { signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

test.use({ settings: WITH_ACCOUNTS });

/** Sends a request with the sign-in of a page. */
async function send(page: Page, method: string, path: string, data?: object) {
	const headers = { origin: new URL(page.url()).origin };
	const response = await page.request.fetch(`/api/${path}`, { data, method, headers });
	await expect(response).toBeOK();
	return response.status() === 204 ? undefined : response.json();
}

/** Opens a tab, and waits until it follows an ID. */
async function openFollowing(page: Page, url: string, id: string): Promise<Page> {
	const tab = await page.context().newPage();
	const follows = new Promise<void>((resolve) =>
		tab.on("websocket", (socket) =>
			socket.on("framesent", ({ payload }) => {
				if (payload.includes('"follow"') && payload.includes(id)) resolve();
			}),
		),
	);
	await tab.goto(url);
	await follows;
	return tab;
}

async function newPhone(browser: Browser, baseURL: string): Promise<Page> {
	return (await browser.newContext({ baseURL, viewport: { width: 360, height: 740 } })).newPage();
}

test("a repair and a rename reach a second tab, a tile and the wall display", async ({ page }) => {
	await signIn(page, "rae@example.org");
	const now = Date.now();
	const readings = Array.from({ length: 30 }, (_, at) => ({ time: now - (29 - at) * MINUTE_MS, level: 210 }));
	const { token } = await send(page, "POST", "me/tokens", { name: "cistern" });
	await page.request.post("/api/sensors/cistern/data", {
		data: readings,
		headers: { authorization: `Bearer ${token}` },
	});
	const paused = `/sensors/cistern?at=${now - 10 * MINUTE_MS}`;
	const tab = await openFollowing(page, paused, "cistern");
	const wall = await openFollowing(page, "/sensors/cistern?wall=1", "cistern");
	const tiles = await openFollowing(page, lobby("cistern"), "cistern");
	const shown = [
		tab.getByTestId("attribute-level"),
		wall.getByTestId("attribute-level"),
		tileOf(tiles, "cistern"),
	];
	for (const each of shown) await expect(each).toContainText("210");

	await send(page, "POST", "sensors/cistern/samples/rescale", { attribute: "level", factor: 0.3 });
	for (const each of shown) {
		await expect(each).toContainText("63");
		await expect(each).not.toContainText("210");
	}
	await send(page, "PATCH", "sensors/cistern", { sensor_name: "Rain cistern" });
	for (const each of [tab, wall]) await expect(each.locator("h1")).toHaveText("Rain cistern");
	await send(page, "PATCH", "me", { name: "Rae R." });
	await expect(tab.getByTestId("person")).toHaveText("Rae R.");
});

test("People and Progress follow a rename and a stop of sharing", async ({ browser, page, platform }) => {
	await signIn(page, "hal@example.org");
	const { room } = await send(page, "POST", "rooms", { name: "Friday group" });
	const phone = await newPhone(browser, platform.url);
	await joinAsGuest(phone, `/R/${room.join_code}`, "Bo");
	const { user } = await send(phone, "GET", "me");
	await send(phone, "PUT", `rooms/${room.id}/practice`, {});
	const practice = finishedPractice(user.id, Date.now() - HOUR_MS, 3 * MINUTE_MS, [
		pacedBeats(3 * MINUTE_MS),
	]);
	await send(phone, "PUT", `practice/${uuidV7(Date.now())}`, practice);
	// The pages also reload once a minute, which must not make this test pass.
	await page.context().addInitScript(() => {
		const original = setInterval;
		globalThis.setInterval = ((run: () => void, ms: number) =>
			ms >= 60_000 ? 0 : original(run, ms)) as typeof setInterval;
	});
	const people = await openFollowing(page, "/people", room.id);
	const progress = await openFollowing(page, `/progress?person=${user.id}&view=sessions`, room.id);
	await expect(progress.getByTestId("progress-session")).toHaveCount(1);
	await expect(people.getByTestId("hosted-person")).toContainText(/Bo.*3 min/s);

	await send(phone, "PUT", "me/name", { name: "Bodil" });
	await expect(people.getByTestId("hosted-person")).toContainText("Bodil");
	await send(phone, "DELETE", `rooms/${room.id}/practice`);
	await expect(progress.getByTestId("progress-session")).toHaveCount(0);
	await expect(people.getByTestId("hosted-person")).not.toContainText("3 min");
});
