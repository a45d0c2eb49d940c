import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { BrowserSession, lastPart, mailedLink, register } from "../harness/browser-session.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch({ AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" });
});
afterAll(() => server?.stop());

describe("accounts", () => {
	it("registers a user by email and password, and recognises the user afterwards", async () => {
		const browser = new BrowserSession(server);
		expect((await browser.get("/api/me")).status).toBe(401);
		const ann = { email: "ann@example.org", password: "correct horse", name: "Ann" };
		await browser.post("/api/auth/sign-up/email", ann);
		expect((await browser.post("/api/auth/sign-in/email", ann)).status).toBe(403);
		const link = await mailedLink(server, ann.email);
		expect(link).toMatch(/^\/confirm\//);
		await browser.post("/api/auth/confirm-email", { token: lastPart(link) });
		expect((await browser.get("/api/me")).body.user).toMatchObject({
			email: "ann@example.org",
			display_name: "Ann",
			role: "user",
			is_guest: false,
		});
		expect((await browser.get("/api/sensors")).status).toBe(200);
		await browser.post("/api/auth/sign-out");
		expect((await browser.get("/api/sensors")).status).toBe(401);
	});

	it("signs in once by an email link, which link scanners do not use up", async () => {
		const browser = new BrowserSession(server);
		const request = { email: "max@example.org", callbackURL: "/rooms/7" };
		expect((await browser.post("/api/auth/sign-in/magic-link", request)).status).toBe(200);
		const link = await mailedLink(server, "max@example.org");
		expect(link).toContain("return=%2Frooms%2F7");
		const token = lastPart(link);
		await browser.get(link);
		expect((await browser.get(`/api/auth/magic-link/verify?token=${token}`)).status).toBe(404);
		const tries = await Promise.all(
			Array.from({ length: 20 }, () =>
				new BrowserSession(server).post("/api/auth/magic-link/confirm", { token }),
			),
		);
		expect(
			tries
				.map(({ status }) => status)
				.sort()
				.slice(0, 2),
		).toEqual([200, 410]);
	});

	it("revokes all sessions and the old password when the password changes", async () => {
		const browser = await register(server, "eve@example.org", "first password");
		await browser.post("/api/auth/request-password-reset", { email: "eve@example.org" });
		const token = lastPart(await mailedLink(server, "eve@example.org"));
		const reset = { token, newPassword: "second password" };
		expect((await new BrowserSession(server).post("/api/auth/reset-password", reset)).status).toBe(200);
		expect((await browser.get("/api/me")).status).toBe(401);
		const again = await browser.post("/api/auth/reset-password", reset);
		expect([again.status, again.body.message]).toEqual([400, expect.stringContaining("can be used once")]);
		const signIn = (password: string) =>
			browser.post("/api/auth/sign-in/email", { email: "eve@example.org", password });
		expect((await signIn("first password")).status).toBe(401);
		expect((await signIn("second password")).status).toBe(200);
	});

	it("responds identically for known and unknown addresses", async () => {
		await register(server, "known@example.org", "some password");
		const answers = [];
		for (const email of ["known@example.org", "unknown@example.org"]) {
			const browser = new BrowserSession(server);
			const up = await browser.post("/api/auth/sign-up/email", {
				email,
				password: "other password",
				name: "X",
			});
			const reset = await browser.post("/api/auth/request-password-reset", { email });
			answers.push([up.status, Object.keys(up.body.user), reset.status, reset.body]);
		}
		expect(answers[0]).toEqual(answers[1]);

		const refused = await new BrowserSession(server).post("/api/auth/request-password-reset", {
			email: "a{b}@x",
		});
		expect([refused.status, refused.body.message]).toEqual([
			400,
			expect.stringMatching(/^This email address/),
		]);
	});

	it("lists sessions without their secrets, revokes them individually, and stores preferences", async () => {
		const first = await register(server, "ina@example.org", "good password");
		const second = new BrowserSession(server);
		await second.post("/api/auth/sign-in/email", { email: "ina@example.org", password: "good password" });
		const { sessions } = (await first.get("/api/me/sessions")).body;
		expect(sessions).toHaveLength(2);
		expect(JSON.stringify(sessions)).not.toContain("token");
		const other = sessions.find(({ current }: { current: boolean }) => !current);
		expect((await first.send("DELETE", `/api/me/sessions/${other.id}`)).status).toBe(200);
		expect((await second.get("/api/me")).status).toBe(401);

		await Promise.all([
			first.send("PATCH", "/api/me/preferences", { ui_state: { theme: "dark" } }),
			first.send("PATCH", "/api/me/preferences", { ui_state: { units: "metric" }, last_path: "/lobby" }),
		]);
		await first.send("PATCH", "/api/me/preferences", { ui_state: { units: null } });
		expect((await first.get("/api/me/preferences")).body).toEqual({
			ui_state: { theme: "dark" },
			last_path: "/lobby",
		});
	});

	it("lets only an admin, appointed on the command line, change the platform", async () => {
		const browser = await register(server, "pat@example.org", "good password");
		const change = () => browser.send("PUT", "/api/admin/modules/HomeostaticTuner", { mode: "active" });
		expect((await change()).status).toBe(403);
		expect(await server.cli("admin", "nobody@example.org")).toContain("There is no confirmed account for");
		expect(await server.cli("admin", "Pat@example.org")).toContain("is now an admin");
		expect((await change()).status).not.toBe(403);
	});

	it("gives guests a name but no account features", async () => {
		const guest = new BrowserSession(server);
		const { body } = await guest.post("/api/auth/guest", { name: "Bo" });
		expect(body.user).toMatchObject({ display_name: "Bo", is_guest: true });
		expect((await guest.get("/api/sensors")).status).toBe(200);
		expect((await guest.get("/api/me/preferences")).status).toBe(403);
		expect((await guest.send("PUT", "/api/admin/modules/tuner", { mode: "off" })).status).toBe(403);
	});

	it("signs a phone in once with a code from a signed-in browser", async () => {
		const browser = await register(server, "kim@example.org", "good password", "Kim");
		const { code } = (await browser.post("/api/auth/code")).body;
		const phone = new BrowserSession(server);
		const tries = await Promise.all([1, 2, 3].map(() => phone.post("/api/auth/exchange", { token: code })));
		const [won, ...lost] = tries.sort((a, b) => a.status - b.status);
		expect([won!.status, ...lost.map(({ status }) => status)]).toEqual([200, 401, 401]);
		expect(won!.body).toMatchObject({ ok: true, user: { display_name: "Kim" } });
		const authorization = `Bearer ${won!.body.token}`;
		const { body } = await server.request("/api/me", { headers: { authorization } });
		expect(body).toMatchObject({ user: { email: "kim@example.org" } });
	});

	it("creates and revokes personal access tokens", async () => {
		const browser = await register(server, "lea@example.org", "good password");
		const { id, token } = (await browser.post("/api/me/tokens", { name: "ESP32", days: 30 })).body;
		const withToken = () => server.request("/api/sensors", { headers: { authorization: `Bearer ${token}` } });
		expect((await withToken()).status).toBe(200);
		for (const path of ["/api/me/tokens", "/api/auth/code"]) {
			const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
			const more = await server.request(path, { method: "POST", headers, body: '{"name":"another"}' });
			expect([path, more.status]).toEqual([path, 403]);
		}
		expect((await browser.get("/api/me/tokens")).body.tokens).toMatchObject([{ id, name: "ESP32" }]);
		const stranger = await register(server, "mia@example.org", "good password");
		expect((await stranger.send("DELETE", `/api/me/tokens/${id}`)).status).toBe(404);
		expect((await browser.send("DELETE", `/api/me/tokens/${id}`)).status).toBe(200);
		expect((await withToken()).status).toBe(401);
	});

	it("rejects cross-site requests regardless of their cookies", async () => {
		const browser = await register(server, "ole@example.org", "good password");
		const foreign = new BrowserSession(server, "https://elsewhere.example");
		for (const [name, value] of browser.cookies) foreign.cookies.set(name, value);
		expect((await foreign.send("PATCH", "/api/me", { name: "Taken" })).status).toBe(403);
		expect((await foreign.post("/api/auth/sign-out")).status).toBe(403);
		expect((await browser.get("/api/me")).body.user.display_name).toBe("Ann");
	});

	it("deletes an account with all of its credentials", async () => {
		const browser = await register(server, "una@example.org", "good password");
		const { token } = (await browser.post("/api/me/tokens", { name: "x" })).body;
		expect((await browser.send("DELETE", "/api/me")).status).toBe(200);
		expect((await browser.get("/api/me")).status).toBe(401);
		const authorization = `Bearer ${token}`;
		await expect
			.poll(async () => (await server.request("/api/me", { headers: { authorization } })).status)
			.toBe(401);
	});
});
