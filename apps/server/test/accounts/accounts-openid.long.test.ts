import { OAuth2Server } from "oauth2-mock-server";
import { SMTPServer } from "smtp-server";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Answer, BrowserSession } from "../harness/browser-session.ts";
import { enableTotp, totpCode } from "../harness/totp-code.ts";
import { TestServer } from "../launch-server.ts";

/** The user that the provider signs in next. */
let person: Record<string, unknown> = {};
const provider = new OAuth2Server();
const mails: string[] = [];
const smtp = new SMTPServer({
	authOptional: true,
	disabledCommands: ["STARTTLS", "AUTH"],
	onData(stream, _session, done) {
		let text = "";
		stream.on("data", (part) => {
			text += part;
		});
		stream.on("end", () => {
			mails.push(text.replace(/=\r\n/g, "").replace(/=3D/g, "="));
			done();
		});
	},
});
let server: TestServer;
let settings: Record<string, string>;

beforeAll(async () => {
	await provider.issuer.keys.generate("RS256");
	await provider.start(0, "127.0.0.1");
	provider.service.on("beforeTokenSigning", (token: { payload: object }) => {
		Object.assign(token.payload, person, { aud: "sensocto" });
	});
	await new Promise<void>((resolve) => smtp.listen(0, "127.0.0.1", () => resolve()));
	const issuer = provider.issuer.url!;
	settings = {
		AUTH_MODE: "required",
		TRUSTED_PROXIES: "127.0.0.1",
		GOOGLE_CLIENT_ID: "sensocto",
		GOOGLE_CLIENT_SECRET: "only a test",
		OIDC_ISSUER: issuer,

		SMTP_URL: `smtp://127.0.0.1:${(smtp.server.address() as { port: number }).port}`,
	};
	server = await TestServer.launch(settings);
});
afterAll(async () => {
	await server?.stop();
	await provider.stop();
	await new Promise<void>((resolve) => smtp.close(() => resolve()));
});

/** Signs in at the provider and follows the redirect back. */
async function signIn(
	browser: BrowserSession,
	callbackURL = "/lobby",
): Promise<{ address: URL; back: Answer }> {
	const { body } = await browser.post("/api/auth/sign-in/social", {
		provider: "google",
		callbackURL,
		errorCallbackURL: "/sign-in",
	});
	const address = new URL(body.url);
	const there = await fetch(address, { redirect: "manual" });
	const { pathname, search } = new URL(there.headers.get("location")!);
	return { address, back: await browser.get(pathname + search) };
}

describe("OpenID sign-in", () => {
	it("signs a new user in with PKCE and redirects to the starting page", async () => {
		person = { sub: "g-1", email: "gina@example.org", email_verified: true, name: "Gina" };
		const browser = new BrowserSession(server);
		const { address, back } = await signIn(browser, "/rooms/7?tab=2");
		expect(address.searchParams.get("code_challenge_method")).toBe("S256");
		// Cookies of a sign-in that starts at 127.0.0.1 are not sent to localhost.
		expect(address.searchParams.get("redirect_uri")).toBe(`${server.url}/api/auth/callback/google`);
		expect(back.headers.get("location")).toMatch(/\/rooms\/7\?tab=2$/);
		expect((await browser.get("/api/me")).body.user).toMatchObject({ display_name: "Gina", role: "user" });
	});

	it("denies access to an existing account if the provider has not verified the address", async () => {
		person = { sub: "g-2", email: "gina@example.org", email_verified: false, name: "Not Gina" };
		const browser = new BrowserSession(server);
		const { back } = await signIn(browser);
		expect(back.headers.get("location")).toContain("error=");
		expect((await browser.get("/api/me")).status).toBe(401);
	});

	it.each([
		["email_verified as a string", { email_verified: "true" }, true],
		["a clock that is 50 s ahead", { nbf: Math.floor(Date.now() / 1_000) + 50 }, true],
		["an expired token", { exp: Math.floor(Date.now() / 1_000) - 70 }, false],
		["another issuer", { iss: "https://elsewhere.example" }, false],
	])("handles %s", async (_, claims, isAccepted) => {
		const sub = crypto.randomUUID();
		person = { sub, email: `${sub}@example.org`, email_verified: true, ...claims };
		const browser = new BrowserSession(server);
		const { back } = await signIn(browser);
		expect(back.headers.get("location")).toContain(isAccepted ? "/lobby" : "/sign-in?error=");
		expect((await browser.get("/api/me")).status).toBe(isAccepted ? 200 : 401);
	});

	it.each([
		["g-info", 200],
		["someone else", 401],
	])("reads the address from UserInfo, if its subject is the token's: %s", async (sub, status) => {
		person = { sub: "g-info" };
		provider.service.once("beforeUserinfo", (response: { body: object }) => {
			response.body = { sub, email: "info@example.org", email_verified: true };
		});
		const browser = new BrowserSession(server);
		await signIn(browser);
		expect((await browser.get("/api/me")).status).toBe(status);
	});

	it("confirms an address by mail if the provider has not verified it", async () => {
		person = { sub: "g-unverified", email: "una@example.org" };
		const browser = new BrowserSession(server);
		expect((await signIn(browser)).back.headers.get("location")).toContain("error=email_not_verified");
		expect((await browser.get("/api/me")).status).toBe(401);
		await expect.poll(() => mails.at(-1), { timeout: 30_000 }).toContain("To: una@example.org");
		await browser.post("/api/auth/confirm-email", { token: /\/confirm\/([\w.-]+)/.exec(mails.at(-1)!)![1] });
		const later = new BrowserSession(server);
		await signIn(later);
		expect((await later.get("/api/me")).body.user.email).toBe("una@example.org");
	});

	it("gives an unconfirmed registration to the person whose provider verified the address", async () => {
		const squatter = { email: "vera@example.org", password: "squatter's password", name: "Not Vera" };
		await new BrowserSession(server).post("/api/auth/sign-up/email", squatter);
		person = { sub: "g-vera", email: squatter.email, email_verified: true };
		const browser = new BrowserSession(server);
		await signIn(browser);
		expect((await browser.get("/api/me")).status).toBe(200);
		expect((await new BrowserSession(server).post("/api/auth/sign-in/email", squatter)).status).toBe(401);
	});

	it("asks for the second factor after the provider", async () => {
		person = { sub: "g-totp", email: "totp@example.org", email_verified: true };
		const [first, second] = [new BrowserSession(server), new BrowserSession(server)];
		await signIn(first);
		const { key } = await enableTotp(first);
		expect((await signIn(second, "/rooms")).back.headers.get("location")).toBe(
			"/sign-in?totp=1&return=%2Frooms",
		);
		expect((await second.get("/api/me")).status).toBe(401);
		await second.post("/api/auth/two-factor/verify-totp", { code: totpCode(key, 1) });
		expect((await second.get("/api/me")).status).toBe(200);
	});

	it("does not redirect to another site, in any notation", async () => {
		for (const callbackURL of [
			...[
				"//evil.example",
				"https://evil.example/",
				"/\\evil.example",
				"\\\\evil.example",
				"/%2f%2fevil.example",
			],
			...["javascript:alert(1)", "http://localhost.evil.example/", "/%5cevil.example"],
		]) {
			const browser = new BrowserSession(server);
			const social = await browser.post("/api/auth/sign-in/social", { provider: "google", callbackURL });
			const link = await browser.post("/api/auth/sign-in/magic-link", {
				email: "a@example.org",
				callbackURL,
			});
			expect([callbackURL, social.status, link.status]).toEqual([callbackURL, 403, 403]);
		}
	});

	it("does not accept a sign-in's state parameter as an email link", async () => {
		const browser = new BrowserSession(server);
		const { body } = await browser.post("/api/auth/sign-in/social", { provider: "google", callbackURL: "/" });
		const token = new URL(body.url).searchParams.get("state");
		expect((await browser.post("/api/auth/magic-link/confirm", { token })).status).toBe(410);
	});
});

it("sends mail by SMTP in the user's language, and disables the development mailbox", async () => {
	const browser = new BrowserSession(server);
	browser.language = "de-AT,en;q=0.5";
	await browser.post("/api/auth/sign-in/magic-link", { email: "max@example.org", callbackURL: "/" });
	await expect
		.poll(() => mails.at(-1), { timeout: 30_000 })
		.toMatch(/To: max@example\.org[\s\S]*Subject: Anmelden[\s\S]*\/magic-link\//);
	expect((await server.request("/api/dev/mailbox")).status).toBe(404);
});

it("signs in existing accounts but creates none with SIGNUP=invite", async () => {
	const known = { sub: "g-known", email: "known@example.org", email_verified: true };
	person = known;
	await signIn(new BrowserSession(server));
	await server.process.stop();
	server = await TestServer.launch({ ...settings, SIGNUP: "invite", DATA_DIR: server.dataDir });

	const browser = new BrowserSession(server);
	person = { sub: "g-new", email: "new@example.org", email_verified: true };
	expect((await signIn(browser)).back.headers.get("location")).toContain("/sign-in?error=signup_disabled");
	expect((await browser.get("/api/me")).status).toBe(401);
	person = known;
	await signIn(browser);
	expect((await browser.get("/api/me")).body.user.email).toBe(known.email);
});
