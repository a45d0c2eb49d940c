import { afterAll, beforeAll, expect, it } from "vitest";
import { BrowserSession } from "./harness/browser-session.ts";
import { TestServer } from "./launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch({
		NODE_ENV: "production",
		HOST: "127.0.0.1",
		SECRET_KEY_BASE: "x".repeat(32),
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
