import { describe, expect, it } from "vitest";
import { AwakeScreen } from "./awake-screen.ts";

type Device = { maxTouchPoints: number; userAgent: string; standalone?: boolean };

const settled = () => new Promise<void>((resolve) => setImmediate(resolve));

function setUp(device: Device = { maxTouchPoints: 0, userAgent: "" }) {
	const held = new Set<{ release(): Promise<void>; onrelease?: (event: Event) => unknown }>();
	const browser = { grants: true };
	const document = Object.assign(new EventTarget(), { visibilityState: "visible" });
	const wakeLock = {
		async request() {
			if (!browser.grants) throw new DOMException("Denied", "NotAllowedError");
			const lock: { release(): Promise<void> } = { release: async () => void held.delete(lock) };
			held.add(lock);
			return lock;
		},
	};
	const revoke = (): void => {
		for (const lock of held) lock.onrelease?.(new Event("release"));
		held.clear();
	};
	const tap = (): Promise<void> => {
		document.dispatchEvent(new Event("touchend"));
		return settled();
	};
	const show = (visibilityState: string): void => {
		document.visibilityState = visibilityState;
		// The browser releases the lock automatically.
		if (visibilityState === "hidden") revoke();
		document.dispatchEvent(new Event("visibilitychange"));
	};
	return {
		browser,
		held,
		revoke,
		screen: new AwakeScreen({ document, navigator: { wakeLock, ...device } }),
		show,
		tap,
	};
}

describe("AwakeScreen", () => {
	it("keeps the screen on while enabled, including after the tab was hidden", async () => {
		const { held, screen, show } = setUp();
		show("visible");
		await settled();
		expect(held.size).toBe(0);
		screen.want("sensor", true);
		await settled();
		expect(held.size).toBe(1);
		show("hidden");
		show("visible");
		await settled();
		expect(held.size).toBe(1);
		screen.want("sensor", false);
		expect(held.size).toBe(0);
	});

	it("reports a denied or revoked lock, and retries on the next tap", async () => {
		const { browser, held, revoke, screen, tap } = setUp();
		browser.grants = false;
		screen.want("session", true);
		await settled();
		expect(screen.problem).toContain("The screen may lock");
		browser.grants = true;
		await tap();
		expect([held.size, screen.problem]).toEqual([1, ""]);
		revoke();
		expect(screen.problem).toContain("The screen may lock");
		await Promise.all([tap(), tap()]);
		expect([held.size, screen.problem]).toEqual([1, ""]);
	});

	it.each([
		["(iPhone; CPU iPhone OS 17_6 like Mac OS X) Mobile/15E148", true, 5, true],
		["(iPhone; CPU iPhone OS 18_3_2 like Mac OS X) Version/18.3.1", true, 5, true],
		["(Macintosh; Intel Mac OS X 10_15_7) Version/17.6", true, 5, true],
		["(iPhone; CPU iPhone OS 17_6 like Mac OS X) Version/17.6", false, 5, false],
		["(iPhone; CPU iPhone OS 18_4 like Mac OS X) Version/18.4", true, 5, false],
		["(Macintosh; Intel Mac OS X 10_15_7) Version/26.0", true, 5, false],
		["(Macintosh; Intel Mac OS X 10_15_7) Version/17.6", true, 0, false],
	])(
		"warns only in a Home Screen app before iOS 18.4: %s, app %s, %i touch points",
		(userAgent, standalone, maxTouchPoints, warns) => {
			const { screen } = setUp({ userAgent, standalone, maxTouchPoints });
			expect(screen.problem.includes("Auto-Lock")).toBe(warns);
		},
	);

	it("holds the lock until the last feature has finished", async () => {
		const { held, screen } = setUp();
		screen.want("call", true);
		screen.want("sensor", true);
		await settled();
		screen.want("call", false);
		expect(held.size).toBe(1);
		screen.want("sensor", false);
		expect(held.size).toBe(0);
	});

	it("releases a lock that is granted after it was disabled", async () => {
		const { held, screen } = setUp();
		screen.want("sensor", true);
		screen.want("sensor", false);
		await settled();
		expect(held.size).toBe(0);
	});
});
