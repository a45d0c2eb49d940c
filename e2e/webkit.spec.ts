import type { RoomView } from "@sensocto/protocol";
import { backdate, breathingPerson, PLAN } from "../apps/server/test/harness/past-session.ts";
import { test as base, expect } from "./fixtures/test.ts";
import { HAS_WEBKIT, type WebKitPage, withWebKit } from "./fixtures/webkit.ts";

const test = base.extend<{ webkit: WebKitPage }>({
	// Depends on the server, so that the browser does not wait for its start.
	webkit: ({ platform: _ }, use) => withWebKit(use),
});

// Uses its own server, because it leaves a session running.
test.use({ settings: { HOST_SENSOR: "false" } });

test.skip(!HAS_WEBKIT, "needs the Debian packages webkit2gtk-driver and xvfb");

const byTestId = (id: string): string => `[data-testid="${id}"]`;

/** WebKitGTK has no motion sensors. This tilts the device 15 times per minute. */
const BREATHE = `
	window.DeviceMotionEvent ??= Event;
	setInterval(() => {
		const angle = 0.2 + 0.02 * Math.sin((2 * Math.PI * performance.now()) / 4000);
		const accelerationIncludingGravity = { x: 0, y: 9.81 * Math.sin(angle), z: 9.81 * Math.cos(angle) };
		dispatchEvent(Object.assign(new Event("deviceorientation"), { beta: (angle * 180) / Math.PI, gamma: 0 }));
		dispatchEvent(Object.assign(new Event("devicemotion"), { accelerationIncludingGravity }));
	}, 20);
`;

test("WebKit joins a room, and shows the stage, a report and a menu", async ({ platform, webkit }) => {
	const expectText = (id: string) => expect.poll(() => webkit.text(byTestId(id)));
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", { name: "Practice" });
	const startSession = (plan: unknown) =>
		platform.api<{ session: { id: string } }>(`/api/rooms/${room.id}/sessions`, "POST", {
			name: "Evening",
			plan,
		});
	const start = Date.now() - 3_600_000;
	const body = breathingPerson(start, 12, ["rr", "respiration"]);
	await fetch(`${platform.url}/api/imports?name=Mira.csv&sensor=Mira`, { method: "POST", body });
	const { session: earlier } = await startSession(PLAN);
	await backdate(platform.dataDir, earlier.id, start, ["Mira"]);

	await webkit.resize(450, 850);
	await webkit.goto(`${platform.url}/R/${room.join_code}`);
	expect(await webkit.evaluate("return navigator.language")).toBe("C");
	await webkit.evaluate(BREATHE);
	await webkit.click(byTestId("measure-breath"));
	await webkit.click(byTestId("send"));
	await expectText("own-quality").toMatch(/Breathing: (Weak|Good) signal/);
	await startSession([{ name: "Paced", duration_s: 600, paced: true }]);
	await expectText("phase").toBe("Paced");
	expect((await webkit.size(byTestId("own-wave"))).height).toBeGreaterThan(0);
	await expectText("pacer-stage").toMatch(/Breathe (in|out)/);
	for (const circle of [".lungs", ".orb"]) {
		const { width, height } = await webkit.size(`${byTestId("pacer")} ${circle}`);
		expect(width).toBeGreaterThan(20);
		expect(Math.abs(width - height), `${circle} is round`).toBeLessThanOrEqual(1);
	}
	expect(await webkit.errors()).toEqual([]);

	await webkit.goto(`${platform.url}/reports/${earlier.id}`);
	await expectText("report-outcome").toMatch(/Coherence/);
	// WebDriver would scroll the button to the bottom edge, under the navigation bar.
	await webkit.evaluate(
		`document.querySelector('${byTestId("report-details")}').scrollIntoView({ block: "center" })`,
	);
	await webkit.click(byTestId("report-details"));
	await expectText("report-person").toMatch(/paced\s*64/);
	await webkit.click(byTestId("bar-settings"));
	await expectText("tab-my-data").toMatch(/My data/);
	expect(await webkit.errors()).toEqual([]);
});
