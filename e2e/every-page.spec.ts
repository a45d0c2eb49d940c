import type { APIRequestContext, Page } from "@playwright/test";
import { graveFindings } from "./fixtures/grave-findings.ts";
import type { Platform } from "./fixtures/platform.ts";
import { DEMO, ROUTES } from "./fixtures/routes.ts";
import { openSettled } from "./fixtures/settled.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: DEMO });

/** Where code and data come from; compiled code and `data:` are what 3D scenes are read with. */
const SOURCES = {
	"default-src": "'self'",
	"script-src": "'self' 'wasm-unsafe-eval'",
	"connect-src": "'self' data:",
	"object-src": "'none'",
};

/** Controls a thumb has to hit; links within running text may be smaller. */
const TARGETS =
	"button, select, summary, .btn, .chip, nav a, [data-testid='sensor-row'], input:not([type='search'])";
const LEAST_PX = 44;

async function expectStrictPolicy(request: APIRequestContext, path: string): Promise<void> {
	const policy = (await request.get(path)).headers()["content-security-policy"] ?? "";
	const directives = policy.split(";").map((directive) => directive.trim());
	for (const [name, sources] of Object.entries(SOURCES)) expect(directives).toContain(`${name} ${sources}`);
	// Only what a room plays may come from elsewhere, and only once somebody asks for it.
	const others = directives.filter((directive) => /^(?!media-src|frame-src).*(\*|https?:)/.test(directive));
	expect(others).toEqual([]);
	expect(policy).not.toMatch(/'unsafe-|\*/);
}

/** Checks the open page as a phone of that width shows it. */
async function expectToFit(page: Page, width: number): Promise<void> {
	await page.setViewportSize({ width, height: 800 });
	await expect
		.poll(() => page.evaluate(() => document.documentElement.scrollWidth), {
			message: `width at ${width} px`,
		})
		.toBeLessThanOrEqual(width);
	const small = await page.locator(TARGETS).evaluateAll(
		(nodes, least) =>
			nodes
				.filter((node) => node.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
				.filter((node) => node.closest(".skip") === null)
				// A switch is hit by its label, too.
				.map((node) => (node.matches(".toggle") ? (node.closest("label") ?? node) : node))
				.map((node) => ({ node, box: node.getBoundingClientRect() }))
				.filter(({ box }) => box.height > 0 && (box.height < least - 0.5 || box.width < least - 0.5))
				.map(
					({ node, box }) =>
						`${Math.round(box.width)}×${Math.round(box.height)} ${node.outerHTML.slice(0, 140)}`,
				),
		LEAST_PX,
	);
	expect(small, `targets below ${LEAST_PX} px at ${width} px`).toEqual([]);
	const bar = page.getByTestId("bar-lobby");
	await expect(bar).toBeInViewport();
	await page.mouse.wheel(0, 4000);
	await expect(bar).toBeInViewport();
}

const ROOM_ROUTES = ["/rooms", "/rooms/new", "/rooms/:id", "/rooms/:id/settings"];

/** The path with the id of a new room, where it needs one. */
async function withRoom(platform: Platform, path: string): Promise<string> {
	if (!path.includes(":id")) return path;
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Choir" });
	return path.replace(":id", room.id);
}

for (const route of [...ROUTES, ...ROOM_ROUTES]) {
	// That it asks nobody else and keeps to its policy is checked in every test.
	test(`20, 21 ${route} is open to everybody, in both themes and on phones, and comes with a strict policy`, async ({
		page,
		platform,
		request,
	}) => {
		const path = await withRoom(platform, route);
		await expectStrictPolicy(request, path);
		await page.addInitScript(() => localStorage.setItem("sensocto:theme", "dark"));
		await openSettled(page, path);
		expect(await page.locator("script:not([src])").count()).toBe(0);
		await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
		expect(await graveFindings(page), "dark").toEqual([]);
		await page.evaluate(() => document.documentElement.setAttribute("data-theme", "light"));
		expect(await graveFindings(page, "colors"), "light").toEqual([]);
		for (const width of [390, 320]) await expectToFit(page, width);
	});
}
