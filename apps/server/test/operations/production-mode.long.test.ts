import { afterAll, beforeAll, expect, it } from "vitest";
import { BrowserSession } from "../harness/browser-session.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch({
		NODE_ENV: "production",
		HOST: "127.0.0.1",
		SECRET_KEY_BASE: "x".repeat(32),
		PUBLIC_URL: "https://clinic.example/sensocto/",
	});
});
afterAll(() => server?.stop());

it("does not trust a loopback address, which every visitor has behind a plain reverse proxy", async () => {
	expect((await server.request("/api/dev/mailbox")).status).toBe(404);
	expect((await server.request("/metrics")).status).toBe(401);
});

it("rejects requests that need mail when no mail server is configured", async () => {
	const browser = new BrowserSession(server);
	expect((await browser.get("/api/auth/providers")).body.mail).toBe("none");
	const person = { name: "Ann", email: "ann@example.org", password: "good password" };
	for (const path of [
		"sign-up/email",
		"sign-in/magic-link",
		"request-password-reset",
		"send-verification-email",
	])
		expect((await browser.post(`/api/auth/${path}`, person)).body.error, path).toBe("mail_unavailable");
});

it("warns about a path in PUBLIC_URL, and signs users in at the root", async () => {
	await server.process.waitForOutput(/PUBLIC_URL has a path/);
	const [, token] = await server.process.waitForOutput(/https:\/\/clinic\.example\/first-admin\/(\S+)/);
	const account = { name: "Ben", email: "ben@example.org", password: "good password" };
	await new BrowserSession(server).post("/api/auth/first-admin", { token, account });
	expect((await new BrowserSession(server).post("/api/auth/sign-in/email", account)).status).toBe(200);
});
