import { signInAsGuest, waitUntilCached } from "./fixtures/offline-practice.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { SIMULATOR_ENABLED: "false" } });

test("a tab of an earlier build loads the new one when it opens another page", async ({
	browser,
	platform,
}) => {
	const page = await (await browser.newContext({ baseURL: platform.url, serviceWorkers: "block" })).newPage();
	await signInAsGuest(page, "Ida");
	await expect(page.getByTestId("start-practice")).toBeVisible();
	// An upgrade gives the entry script another name, and deletes the earlier files.
	await page.route("**/assets/my-data-page-*", (route) => route.fulfill({ status: 404 }), { times: 1 });
	await page.evaluate(() => {
		document.querySelector('script[type="module"]')!.setAttribute("src", "/assets/earlier.js");
		Object.assign(document.body.appendChild(document.createElement("a")), { href: "/my-data" }).click();
	});
	await expect(page.getByRole("heading", { name: "Access to your history" })).toBeVisible();
	await expect(page.locator('script[src="/assets/earlier.js"]')).toHaveCount(0);
});

test("a part of a page whose download fails says so, and appears without a reload", async ({
	browser,
	platform,
}) => {
	const page = await (await browser.newContext({ baseURL: platform.url, serviceWorkers: "block" })).newPage();
	await page.route("**/assets/next-steps-*", (route) => route.abort());
	await page.goto("/?view=live");
	await expect(page.getByTestId("missing-part")).toContainText("could not be loaded");
	await page.screenshot({ path: test.info().outputPath("missing.png") });
	await page.evaluate(() => document.body.setAttribute("data-same-document", ""));
	await page.unrouteAll();
	await expect(page.getByRole("navigation", { name: "Next steps" })).toBeVisible();
	await expect(page.getByTestId("missing-part")).toHaveCount(0);
	await expect(page.locator("[data-same-document]")).toHaveCount(1);
});

test("another application's page on the same site does not replace Home", async ({ browser, platform }) => {
	const context = await browser.newContext({ baseURL: platform.url });
	const page = await context.newPage();
	await signInAsGuest(page, "Ida");
	await waitUntilCached(page);
	await context.route("**/wiki/", (route) =>
		route.fulfill({ contentType: "text/html", body: "<h1>Wiki</h1>" }),
	);
	expect((await page.goto("/wiki/"))!.fromServiceWorker()).toBe(true);
	await expect(page.getByRole("heading")).toHaveText("Wiki");
	expect(await page.evaluate(async () => (await caches.match("/"))?.text())).toContain("/assets/");
});
