import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, mailsTo } from "../harness/access-fixture.ts";
import { BrowserSession, lastPart, mailedLink } from "../harness/browser-session.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
});
afterAll(() => server?.stop());

const post = (path: string, body: object, browser = new BrowserSession(server)) =>
	browser.post(`/api/auth/${path}`, body);
const signUp = (email: string, password: string, browser?: BrowserSession) =>
	post("sign-up/email", { name: "Vic", email, password }, browser);
const signIn = async (email: string, password: string) =>
	(await post("sign-in/email", { email, password })).status;
const token = async (email: string) => lastPart(await mailedLink(server, email));

it("revokes the password of another person who registered the address first", async () => {
	const email = "vic@example.org";
	const owner = new BrowserSession(server);
	await signUp(email, "not her password");
	await signUp(email, "her own password", owner);
	expect(await mailsTo(server, email)).toHaveLength(2);
	expect((await post("confirm-email", { token: await token(email) }, owner)).body.needs_password).toBe(true);
	expect(await signIn(email, "not her password")).toBe(401);
	expect((await post("set-password", { password: "her own password" })).status).toBe(401);
	expect((await post("set-password", { password: "her own password" }, owner)).status).toBe(200);
	expect((await post("set-password", { password: "a second password" }, owner)).status).toBe(409);
	expect(await signIn(email, "her own password")).toBe(200);
});

it("keeps the password when the registering browser confirms, even if another person registered later", async () => {
	const email = "ada@example.org";
	const owner = new BrowserSession(server);
	await signUp(email, "her own password", owner);
	await signUp(email, "not her password");
	expect((await post("confirm-email", { token: await token(email) }, owner)).body.needs_password).toBe(false);
	expect([await signIn(email, "her own password"), await signIn(email, "not her password")]).toEqual([
		200, 401,
	]);
});

it("confirms the address by a sign-in link", async () => {
	const email = "link@example.org";
	await signUp(email, "earlier password");
	await post("sign-in/magic-link", { email });
	expect((await post("magic-link/confirm", { token: await token(email) })).status).toBe(200);
	expect(await signIn(email, "earlier password")).toBe(401);
});

it("confirms the address by a password reset", async () => {
	const email = "reset@example.org";
	await signUp(email, "earlier password");
	await post("request-password-reset", { email });
	await post("reset-password", { token: await token(email), newPassword: "later password" });
	expect(await signIn(email, "later password")).toBe(200);
});
