import type { Locator, Page } from "@playwright/test";
import type { RoomView } from "@sensocto/protocol";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import type { Platform } from "./fixtures/platform.ts";
import { DEMO, ROOM_ROUTES, ROUTES } from "./fixtures/routes.ts";
import { openSettled } from "./fixtures/settled.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: DEMO });

/** Controls that must be large enough to tap. Inline links may be smaller. */
const TARGETS =
	"button, select, summary, .btn, .chip, nav a, [data-testid='sensor-row'], input:not([type='search'])";
const MIN_TARGET_PX = 44;

/** Checks for horizontal overflow and small tap targets at a phone's width. */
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
				// A checkbox's label is part of its tap target.
				.map((node) => (node.matches(".toggle, .checkbox") ? (node.closest("label") ?? node) : node))
				.map((node) => ({ node, box: node.getBoundingClientRect() }))
				.filter(({ box }) => box.height > 0 && (box.height < least - 0.5 || box.width < least - 0.5))
				.map(
					({ node, box }) =>
						`${Math.round(box.width)}×${Math.round(box.height)} ${node.outerHTML.slice(0, 140)}`,
				),
		MIN_TARGET_PX,
	);
	expect(small, `targets below ${MIN_TARGET_PX} px at ${width} px`).toEqual([]);
}

/** Checks a page in both themes and at two phone widths. `bar` must stay on the screen while the page scrolls. */
async function expectUsable(page: Page, bar: Locator): Promise<void> {
	for (const theme of ["dark", "light"]) {
		await page.evaluate((name) => document.documentElement.setAttribute("data-theme", name), theme);
		expect(await graveFindings(page, theme === "dark" ? "all" : "colors"), theme).toEqual([]);
	}
	for (const width of [390, 320]) {
		await expectToFit(page, width);
		await expect(bar).toBeInViewport();
		await page.mouse.wheel(0, 4000);
		await expect(bar).toBeInViewport();
	}
}

/** Replaces `:id` in a path with the ID of a new room. */
async function withRoom(platform: Platform, path: string): Promise<string> {
	if (!path.includes(":id")) return path;
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Choir" });
	return path.replace(":id", room.id);
}

for (const route of [...ROUTES, ...ROOM_ROUTES]) {
	// The `conduct` fixture checks for third-party requests and CSP violations in every test.
	test(`${route} is accessible in both themes, fits phones and has no inline script`, async ({
		page,
		platform,
	}) => {
		const path = await withRoom(platform, route);
		await page.addInitScript(() => localStorage.setItem("sensocto:theme", "dark"));
		await openSettled(page, path);
		expect(await page.locator("script:not([src])").count()).toBe(0);
		await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
		// In a room, its sections replace the main navigation.
		await expectUsable(page, page.getByRole("navigation", { name: /^(Main|Room sections)$/ }));
	});
}

test("the join page and the stage are accessible in both themes and fit phones", async ({
	page,
	platform,
}) => {
	test.slow();
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", { name: "Choir" });
	// The demo's sensors connect shortly after the server has started.
	await expect(() => platform.api(`/api/rooms/${room.id}/sensors/demo-person-1`, "POST")).toPass();
	await emulatePhone(page.context());
	await page.goto(`/R/${room.join_code}`);
	const join = page.getByTestId("send");
	await page.getByTestId("measure-breath").check();
	await expectUsable(page, join);

	// Join must not be on the screen without the sentence about who sees the signals.
	await page.setViewportSize({ width: 320, height: 480 });
	await page.evaluate(() => scrollTo(0, 0));
	for (const each of [join, page.getByTestId("join-consent")])
		await expect(each).toBeInViewport({ ratio: 0.99 });
	await join.click();

	const leave = page.getByRole("button", { name: "Leave", exact: true });
	await expect(page.locator("[data-testid=ring][data-signal=true]")).toHaveCount(2);
	await expectUsable(page, leave);
	await page.getByTestId("sessions").click();
	await page.getByRole("dialog").getByRole("button", { name: "Start session" }).click();
	await page.getByRole("button", { name: "Next: Paced breathing" }).click();
	await expect(page.getByTestId("pacer-stage")).toBeVisible();
	await expectUsable(page, leave);
});
