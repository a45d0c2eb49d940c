import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, BrowserContextOptions, Page } from "@playwright/test";
import { SensoctoServer } from "../sensocto-server.ts";
import { Breather, post } from "./breathing-group.ts";

const PEOPLE = 24;
const SETTLE_MS = 8_000;
/** The past that each guest sends at the start, so that waves and coherence are complete, in ms. */
const PAST_MS = 90_000;

export const PHONE = {
	viewport: { width: 390, height: 664 },
	deviceScaleFactor: 2,
	hasTouch: true,
	isMobile: true,
};

/** Starts a server with a paced session of 24 guests who send their signals. Returns the URL of its join form. */
export async function startClass(
	root: string,
	resources: AsyncDisposableStack,
): Promise<{ guests: Breather[]; url: string }> {
	const server = await SensoctoServer.start(root, { HOST_SENSOR: "false", RATE_LIMIT: "0" });
	resources.defer(() => server.stop());
	const base = `http://127.0.0.1:${server.port}`;
	const response = await post(`${base}/api/rooms`, { name: "Class" });
	const { room } = (await response.json()) as { room: { id: string; join_code: string } };
	const plan = [{ name: "Paced breathing", duration_s: 3_600, paced: true }];
	await post(`${base}/api/rooms/${room.id}/sessions`, { name: "Class", plan });
	const guests: Breather[] = [];
	for (let index = 0; index < PEOPLE; index++) {
		const guest = resources.use(await Breather.join(base, room, `Person ${index + 1}`, index));
		await guest.share(room.id, PAST_MS);
		guests.push(guest);
	}
	const url = `${base}/rooms/${room.id}/session`;
	return { guests, url };
}

/**
 * Joins the stage, as the host unless a guest's cookie is given, and waits until everyone has a signal.
 * @param prepare runs on the join form
 */
export async function openStage(
	browser: Browser,
	url: string,
	device: BrowserContextOptions,
	cookie?: string,
	prepare?: (page: Page) => Promise<void>,
): Promise<Page> {
	const context = await browser.newContext({ ...device, locale: "en-GB" });
	context.setDefaultTimeout(120_000);
	const [, name, value] = /^([^=]+)=([^;]+)/.exec(cookie ?? "") ?? [];
	if (name && value) await context.addCookies([{ name, value, url: new URL(url).origin }]);
	const page = await context.newPage();
	await page.goto(url);
	await prepare?.(page);
	await page.getByTestId("send").click();
	await page
		.locator("[data-testid=ring][data-signal=true]")
		.nth(PEOPLE - 1)
		.waitFor();
	await sleep(SETTLE_MS);
	return page;
}
