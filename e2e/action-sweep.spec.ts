import type { Page } from "@playwright/test";
import german from "../apps/web/src/text/german.json" with { type: "json" };
import { type Sweep, sweeper } from "./fixtures/action-sweep.ts";
import { Course } from "./fixtures/course.ts";
import type { Platform } from "./fixtures/platform.ts";
import { ROOM_ROUTES, ROUTES } from "./fixtures/routes.ts";
import { confirmSignInLink } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

test.use({ locale: "de-DE", framesPerSecond: 2 });

/** The sensor that the routes name. */
const SENSOR = "demo-person-1";

/** A name in the database, which the admin's tables show as it is stored. */
const STORED_NAME = "Synchrony of all sensors";

/** Whether a text is an English sentence or label for which there is a different German one. */
function isEnglish(text: string): boolean {
	return (
		text.includes(" ") && text !== STORED_NAME && ((german as Record<string, string>)[text] ?? text) !== text
	);
}

/** Sweeps pages, and returns the routes of the API that their controls have called. */
async function expectGuarded(page: Page, platform: Platform, paths: readonly string[]): Promise<string[]> {
	const sweep = await sweeper(page);
	const results: Sweep[] = [];
	for (const path of paths) {
		const result = await test.step(path, () => sweep(path));
		expect.soft(result.faults, `actions of ${path}`).toEqual([]);
		expect.soft(result.texts.filter(isEnglish), `English on ${path}`).toEqual([]);
		results.push(result);
	}
	const writes = results.flatMap((result) => result.writes);
	const api = await platform.api<{ paths: Record<string, object> }>("/api/openapi.json");
	return Object.entries(api.paths)
		.flatMap(([path, methods]) => Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`))
		.filter((route) =>
			writes.some((write) => new RegExp(`^${route.replaceAll(/\{.*?\}/g, "[^/]+")}$`).test(write)),
		);
}

test.describe("without accounts", () => {
	test.use({ settings: {} });

	test("every action ignores a repeat and shows its failure, in German", async ({
		browser,
		device,
		page,
		platform,
	}) => {
		test.setTimeout(600_000);
		const attributes = { temperature: { attribute_type: "temperature", sampling_rate: 1, unit: "°C" } };
		(await device({ id: SENSOR, attributes })).play("temperature", (index) => index, Date.now() - 60_000);
		const course = await Course.create(platform);
		await (await course.join(browser, "Bo")).page.close();
		const signal = { sensor_id: SENSOR, attribute_id: "temperature" };
		await platform.api(`/api/rooms/${course.room.id}/sensors/${SENSOR}`, "POST");
		await platform.api("/api/me/thresholds", "POST", { ...signal, below: -5 });
		await platform.api("/api/formulas", "POST", {
			name: "Doppelt",
			expression: "2 * x",
			inputs: { x: signal },
		});
		const [from, to] = [30_000, 10_000].map((ago) => new Date(Date.now() - ago).toISOString());
		await platform.api("/api/recordings", "POST", { name: "Probe", sensors: [SENSOR], from, to });
		await platform.api("/api/me/tokens", "POST", { name: "Probe" });
		const lanes = [{ ...signal, show: "value" }];
		const saved = { name: "Probe", window_ms: 60_000, lanes };
		const { view } = await platform.api<{ view: { id: string } }>("/api/views", "POST", saved);

		// The playground has no server.
		const paths = [...ROUTES, ...ROOM_ROUTES, "/rooms/:id?view=signals", `/admin/resources/sensors/${SENSOR}`]
			.filter((path) => path !== "/playground")
			.map((path) => path.replace(":id", course.room.id));
		paths.push(`/views/${view.id}?window=300000`);
		const routes = await expectGuarded(page, platform, paths);
		// A sweep that stops finding the controls must not pass.
		expect(routes.length).toBeGreaterThan(35);
		expect(routes).toEqual(
			expect.arrayContaining([
				"POST /api/me/thresholds",
				"PUT /api/sensors/{id}/attributes/{attribute}/control",
				"DELETE /api/formulas/{id}",
				"POST /api/sensors/{id}/samples/shift",
				"PATCH /api/rooms/{id}",
				"PUT /api/views/{id}",
			]),
		);
	});

	test("the sweep reports an action that has no guard", async ({ page }) => {
		// Without the current event, an action cannot identify its control.
		await page.addInitScript(() => Object.defineProperty(window, "event", { get: () => undefined }));
		const { faults } = await (await sweeper(page))("/rooms/new");
		expect(faults).toContainEqual(expect.stringContaining("(POST /api/rooms) runs twice"));
	});
});

test.describe("with accounts", () => {
	test.use({ settings: WITH_ACCOUNTS });

	test("the actions of signing in and of an account are guarded", async ({ page, platform }) => {
		test.slow();
		await confirmSignInLink(page, "sweeper@example.org", "/settings");
		const paths = ["/settings", "/sign-in", "/register", "/reset", "/continue"];
		expect(await expectGuarded(page, platform, paths)).toEqual(
			expect.arrayContaining(["PATCH /api/me", "POST /api/auth/sign-up/email"]),
		);
	});
});
