import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { BrowserSession, deviceToken, lastPart, mailedLink, register } from "../harness/browser-session.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { type ProviderUser, RealOpenIdProvider } from "../harness/real-openid-provider.ts";
import { enableTotp, totpCode } from "../harness/totp-code.ts";
import { TestServer } from "../launch-server.ts";

let provider = new RealOpenIdProvider();
let server: TestServer;
let settings: Record<string, string>;

/** How each vendor reports whether an address is verified. */
const ENTRA = {};
const AUTHENTIK = { token: { email_verified: false }, info: { email_verified: false } };
const OKTA = { info: { email_verified: true } };
const GOOGLE = { token: { email_verified: true } };

beforeAll(async () => {
	settings = {
		...(await provider.start()),
		AUTH_MODE: "required",
		TRUSTED_PROXIES: "127.0.0.1",
		SECRET_KEY_BASE: "x".repeat(32),
		OIDC_NAME: "Clinic ID",
		OIDC_TRUSTED_DOMAINS: "Clinic.example",
	};
	server = await TestServer.launch(settings);
	provider.register(server.url, ["client_secret_basic"]);
});
afterEach(() => {
	provider.reject = () => undefined;
});
afterAll(async () => {
	await server?.stop();
	await provider.stop();
});

/** Starts a sign-in or a link, and visits the provider. Returns the URL to which the provider redirects. */
async function authorize(
	browser: BrowserSession,
	user: ProviderUser | undefined,
	route: string,
): Promise<string> {
	provider.user = user;
	const request = { provider: "google", callbackURL: "/lobby", errorCallbackURL: "/failed?a=b" };
	const { body } = await browser.post(`/api/auth/${route}`, request);
	const atProvider = new BrowserSession({ url: provider.issuer, port: 0, request: server.request });
	let url: string = body.url;
	while (!url.startsWith(server.url)) url = (await atProvider.get(url)).headers.get("location")!;
	return url;
}

/** Returns the error code of the redirect, or else its target. */
async function finish(browser: BrowserSession, callback: string): Promise<string> {
	const location = (await browser.get(callback)).headers.get("location")!;
	return /^\/failed\?a=b&error=(\w+)/.exec(location)?.[1] ?? location;
}

const link = async (browser: BrowserSession, user: ProviderUser) =>
	finish(browser, await authorize(browser, user, "link-social"));

/** Returns the address of the account that the user enters, or else the result of {@link finish}. */
async function signIn(user: ProviderUser | undefined, browser = new BrowserSession(server)): Promise<string> {
	const result = await finish(browser, await authorize(browser, user, "sign-in/social"));
	const me = await browser.get("/api/me");
	return me.status === 200 ? me.body.user.email : result;
}

async function account(domain = "example.org") {
	const sub = crypto.randomUUID();
	const email = `${sub}@${domain}`;
	return { sub, email, browser: await register(server, email) };
}

const linked = async (browser: BrowserSession) => (await browser.get("/api/me/providers")).body.providers;

it("lists the provider with its name and its released id", async () => {
	expect((await server.request("/api/auth/providers")).body).toMatchObject({
		providers: ["google"],
		provider_names: { google: "Clinic ID" },
	});
});

describe("an existing account", () => {
	it.each([
		["Google", "example.org", GOOGLE],
		["Okta", "example.org", OKTA],
		["Entra ID", "clinic.example", ENTRA],
		["authentik", "clinic.example", AUTHENTIK],
	])("opens with %s at %s", async (_, domain, claims) => {
		const { browser, email, sub } = await account(domain);
		expect(await signIn({ sub, email: email.toUpperCase(), ...claims })).toBe(email);
		expect(await linked(browser)).toEqual(["google"]);
	});

	it.each([
		["Entra ID", "example.org", ENTRA],
		["authentik", "notclinic.example", AUTHENTIK],
		["a provider that contradicts itself", "sub.clinic.example", { ...AUTHENTIK, ...OKTA }],
	])("opens with %s at %s only after linking", async (_, domain, claims) => {
		const { browser, email, sub } = await account(domain);
		const user = { sub, email, ...claims };
		expect(await signIn(user)).toBe("account_not_linked");
		expect(await linked(browser)).toEqual([]);
		expect(await link(browser, user)).toBe("/lobby");
		expect(await signIn(user)).toBe(email);
		expect(await signIn({ ...user, sub: "impostor" })).toBe("account_not_linked");
	});

	it("stays closed if UserInfo verifies a different address than the token's", async () => {
		const { email, sub } = await account();
		const info = { email: `other-${email}`, email_verified: true };
		expect(await signIn({ sub, email, info })).toBe(info.email);
	});

	it("opens during a UserInfo outage only if it is linked", async () => {
		const { browser, email, sub } = await account();
		provider.reject = ({ url }) => (url === "/me" ? 500 : undefined);
		expect(await signIn({ sub, email, ...OKTA })).toBe("account_not_linked");
		await link(browser, { sub, email, ...OKTA });
		expect(await signIn({ sub, email, ...OKTA })).toBe(email);
	});

	it.each(["linked", "trusted"])("needs the second factor with a %s address", async (how) => {
		const { browser, email, sub } = await account(how === "trusted" ? "clinic.example" : undefined);
		const { key } = await enableTotp(browser, "good password");
		if (how === "linked") expect(await link(browser, { sub, email })).toBe("/lobby");
		const other = new BrowserSession(server);
		expect(await signIn({ sub, email }, other)).toBe("/sign-in?totp=1&return=%2Flobby");
		expect((await other.post("/api/auth/link-social", { provider: "google" })).status).toBe(401);
		await other.post("/api/auth/two-factor/verify-totp", { code: totpCode(key, 1) });
		expect((await other.get("/api/me")).body.user.email).toBe(email);
	});
});

it("removes the link of an unverified registration when the address's owner signs in by email", async () => {
	const squatter = { sub: "squatter", email: "owner@example.org" };
	expect(await signIn(squatter)).toBe("email_not_verified");
	const owner = new BrowserSession(server);
	await owner.post("/api/auth/sign-in/magic-link", { email: squatter.email, callbackURL: "/" });
	await owner.post("/api/auth/magic-link/confirm", {
		token: lastPart(await mailedLink(server, squatter.email)),
	});
	expect(await linked(owner)).toEqual([]);
	expect(await signIn(squatter)).toBe("account_not_linked");
});

describe("linking", () => {
	it("accepts a provider account with no address, or with another user's", async () => {
		const [ann, ben] = [await account(), await account()];
		expect(await signIn({ sub: ann.sub })).toBe("email_not_found");
		await link(ann.browser, { sub: ann.sub });
		expect(await signIn({ sub: ann.sub })).toBe(ann.email);
		const user = { sub: ben.sub, email: ann.email, ...GOOGLE };
		await link(ben.browser, user);
		expect(await signIn(user)).toBe(ben.email);
		expect(await link(ann.browser, user)).toBe("account_already_linked_to_different_user");
	});

	it("needs a session that lasts, in the browser that started it", async () => {
		const { browser, sub } = await account();
		const headers = {
			authorization: `Bearer ${await deviceToken(browser)}`,
			"content-type": "application/json",
		};
		const body = JSON.stringify({ provider: "google" });
		expect(
			(await fetch(`${server.url}/api/auth/link-social`, { method: "POST", headers, body })).status,
		).toBe(401);
		const elsewhere = new BrowserSession(server);
		expect(await finish(elsewhere, await authorize(browser, { sub }, "link-social"))).toBe("state_mismatch");
		const callback = await authorize(browser, { sub }, "link-social");
		await browser.post("/api/auth/leave");
		expect(await finish(browser, callback)).toBe("unable_to_link_account");
		expect(await signIn({ sub })).toBe("email_not_found");
	});

	it("cannot be imitated by a sign-in's own data", async () => {
		const { email, sub } = await account();
		const browser = new BrowserSession(server);
		const post = browser.post.bind(browser);
		browser.post = (path, body) =>
			post(path, { ...(body as object), additionalData: { link: { email, userId: "x" } } });
		expect(await signIn({ sub, email }, browser)).toBe("account_not_linked");
	});

	it("stays undone after unlinking, even for a verified address, and is audited", async () => {
		const { browser, email, sub } = await account();
		const user = { sub, email, ...GOOGLE };
		expect(await signIn(user)).toBe(email);
		expect((await browser.send("DELETE", "/api/me/providers/google")).status).toBe(200);
		expect((await browser.send("DELETE", "/api/me/providers/google")).status).toBe(404);
		expect(await signIn(user)).toBe("account_unlinked");
		await link(browser, user);
		expect(await signIn(user)).toBe(email);
		const query = `select action from audit_log where action like '%link a provider'
			and entity_id = (select id::text from users where email = '${email}') order by action`;
		await expect
			.poll(async () => (await queryDatabase(server.dataDir, query)).map(({ action }) => action))
			.toEqual(["link a provider", "link a provider", "unlink a provider"]);
	});
});

describe("errors", () => {
	const user = { sub: "eve", email: "eve@example.org", ...GOOGLE };

	it("reports denied access and an unavailable token endpoint", async () => {
		expect(await signIn(undefined)).toBe("access_denied");
		provider.reject = ({ url }) => (url === "/token" ? 502 : undefined);
		expect(await signIn(user)).toBe("provider_unavailable");
	});

	it("reports a ban", async () => {
		const { email, sub } = await account();
		await queryDatabase(server.dataDir, `update users set banned = true where email = '${email}'`);
		expect((await signIn({ sub, email, ...GOOGLE })).toLowerCase()).toBe("banned_user");
	});

	it("reports a wrong client secret, and logs the setting", async () => {
		provider.register(server.url, ["client_secret_basic"], "another secret");
		expect(await signIn(user)).toBe("invalid_client");
		await expect
			.poll(() => server.process.output)
			.toContain("check GOOGLE_CLIENT_ID and GOOGLE_CLIENT_SECRET");
	});
});

describe("with SIGNUP=invite, no email and a client that is registered for client_secret_post", () => {
	const user = { sub: "only", email: "only@example.org", ...GOOGLE };

	beforeAll(async () => {
		provider.register(server.url, ["client_secret_basic"]);
		await signIn(user);
		await server.process.stop();
		// The server discovers the supported methods at startup, before its URL is known.
		provider.register(server.url, ["client_secret_post", "client_secret_basic"]);
		server = await TestServer.launch({
			...settings,
			SIGNUP: "invite",
			NODE_ENV: "production",
			DATA_DIR: server.dataDir,
		});
		provider.register(server.url, ["client_secret_post", "client_secret_basic"]);
	});

	it("falls back from client_secret_basic, and does not unlink the only way to sign in", async () => {
		provider.reject = ({ headers }) => (headers.authorization?.startsWith("Basic") ? 401 : undefined);
		const browser = new BrowserSession(server);
		expect(await signIn(user, browser)).toBe(user.email);
		expect((await browser.send("DELETE", "/api/me/providers/google")).status).toBe(409);
		expect(await linked(browser)).toEqual(["google"]);
	});

	it("creates no account for a trusted address", async () => {
		expect(await signIn({ sub: "new", email: "new@clinic.example" })).toBe("signup_disabled");
	});
});

it("keeps the links of each issuer apart, including those that were stored without one", async () => {
	const [first, second] = [provider, new RealOpenIdProvider()];
	const secondSettings = await second.start();
	onTestFinished(async () => {
		provider = first;
		await second.stop();
	});
	const restartWith = async (next: RealOpenIdProvider, own = {}) => {
		await server.process.stop();
		provider = next;
		next.register(server.url, ["client_secret_basic"]);
		server = await TestServer.launch({ ...settings, ...own, DATA_DIR: server.dataDir });
		next.register(server.url, ["client_secret_basic"]);
	};
	/** Stores a link as a server that does not know the column does. */
	const accountWithOldLink = async () => {
		const created = await account();
		await queryDatabase(
			server.dataDir,
			`insert into accounts (id, account_id, provider_id, user_id)
			select gen_random_uuid(), '${created.sub}', 'google', id from users where email = '${created.email}'`,
		);
		return created;
	};
	await restartWith(first);
	const [dormant, active] = [await accountWithOldLink(), await accountWithOldLink()];
	expect(await signIn({ sub: active.sub })).toBe(active.email);
	await restartWith(first, { OIDC_ISSUER: `${first.issuer}/` });
	const recent = await account();
	await link(recent.browser, { sub: recent.sub });
	// A server of the previous release finds a link by its subject alone.
	const stored = `select issuer from accounts where provider_id = 'google' and account_id = '${recent.sub}'`;
	expect(await queryDatabase(server.dataDir, stored)).toEqual([{ issuer: first.issuer }]);

	await restartWith(second, secondSettings);
	for (const { sub } of [dormant, active, recent]) {
		const email = `other-${sub}@example.org`;
		expect(await signIn({ sub })).toBe("email_not_found");
		expect(await signIn({ sub, email, ...GOOGLE })).toBe(email);
		expect(await signIn({ sub })).toBe(email);
	}
	const browser = new BrowserSession(server);
	const { sub, email } = dormant;
	await browser.post("/api/auth/sign-in/email", { email, password: "good password" });
	expect(await linked(browser)).toEqual([]);
	await link(browser, { sub: `second-${sub}` });
	expect(await linked(browser)).toEqual(["google"]);
	expect(await signIn({ sub: `second-${sub}` })).toBe(email);
	const leaver = new BrowserSession(server);
	await signIn({ sub: recent.sub }, leaver);
	const [unlinked] = await queryDatabase(
		server.dataDir,
		`select id from accounts where account_id like '% ${recent.sub}'`,
	);
	await leaver.send("DELETE", "/api/me/providers/google");
	const journaled = `select is_deleted from restore_journal where subject_id = '${unlinked!.id}'`;
	expect(await queryDatabase(server.dataDir, journaled)).toEqual([{ is_deleted: true }]);

	await restartWith(first);
	for (const each of [dormant, active, recent]) expect(await signIn({ sub: each.sub })).toBe(each.email);
}, 240_000);
