import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import type { RoomView } from "@sensocto/protocol";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import { MISSING_APIS, missingInScripts, missingInStyles } from "./fixtures/safari-support.ts";
import { expect, test } from "./fixtures/test.ts";

const DIST = process.env.WEB_DIST ?? path.join(import.meta.dirname, "../apps/web/dist");

/** Provided by apps/web/src/ui/polyfills.ts. */
const POLYFILLED = [
	"Map.groupBy",
	"Promise.withResolvers",
	"URL.parse",
	"hidePopover",
	"showPopover",
	"popover-open",
];

/** Used only after a feature test that the check cannot see, or by parts of three.js that the UI never starts. */
const OPTIONAL = [
	"getBattery",
	"getDisplayMedia",
	"setSinkId",
	"toHex",
	"requestPaint",
	"makeXRCompatible",
	"XRWebGLLayer",
	"getElementImageDefaultSize",
	"texElementSubImage2D",
	// The browser peer replaces the methods of the system clock that call these.
	"setImmediate",
	"clearImmediate",
];

/** Styles without which a page is still usable. Most are part of daisyUI. */
const COSMETIC =
	`animation-timeline details-content forced-color-adjust interpolate-size open page picker picker-icon
	resize scope scrollbar-color scrollbar-gutter scrollbar-width selection starting-style text-wrap transition-behavior`.split(
		/\s+/,
	);

const built = (pattern: string): string[] =>
	globSync(pattern, { cwd: DIST }).map((file) => readFileSync(path.join(DIST, file), "utf8"));

// Uses its own server, because it leaves a session running.
test.use({ settings: { HOST_SENSOR: "false" } });

test("the bundle needs nothing that Safari 16.4 lacks", () => {
	const sample = "URL.canParse(a); b.checkVisibility(); c.values().map(d); requestIdleCallback(e); f.at(0)";
	expect(missingInScripts([sample])).toEqual([
		"Iterator.map",
		"URL.canParse",
		"checkVisibility",
		"requestIdleCallback",
	]);
	expect(missingInStyles("a:user-valid{color:red;field-sizing:content}")).toEqual([
		"field-sizing",
		"user-valid",
	]);

	const missing = [...missingInScripts(built("**/*.js")), ...built("**/*.css").flatMap(missingInStyles)];
	const accepted = [...POLYFILLED, ...OPTIONAL, ...COSMETIC];
	expect(missing).toContain("Map.groupBy");
	expect(missing.filter((name) => !accepted.includes(name))).toEqual([]);
});

test("a phone with only the APIs of Safari 16.4 joins a session and measures", async ({
	context,
	page,
	platform,
}) => {
	await emulatePhone(context, "granted");
	await page.addInitScript(
		(apis) => {
			for (const api of apis) {
				const [name = "", member] = api.split(".");
				const owner = Reflect.get(window, name);
				if (member === undefined) Reflect.deleteProperty(window, name);
				else for (const each of [owner, owner?.prototype]) Reflect.deleteProperty(each ?? {}, member);
			}
		},
		[...MISSING_APIS],
	);
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", { name: "Older phones" });
	const plan = [{ name: "Paced", duration_s: 600, paced: true }];
	await platform.api(`/api/rooms/${room.id}/sessions`, "POST", { name: "Evening", plan });
	await page.goto(`/R/${room.join_code}`);
	expect(await page.evaluate(() => "canParse" in URL)).toBe(false);
	await page.getByTestId("measure-breath").check();
	await page.getByTestId("send").click();
	await expect(page.getByTestId("pacer")).toBeVisible();
	await expect(page.getByTestId("own-quality")).toHaveText(/Breathing: (Weak|Good) signal/);
	await expect(page.getByTestId("own-wave")).toBeVisible();
});

test("an older browser gets a notice instead of the app", async ({ page }) => {
	await page.addInitScript("delete window.CompressionStream");
	await page.goto("/lobby");
	await expect(page.getByRole("alert")).toContainText("This browser is too old for Sensocto.");
	await expect(page.locator("#app")).toHaveCount(0);
});
