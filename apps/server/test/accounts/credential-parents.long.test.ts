import { get, type IncomingMessage } from "node:http";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { BrowserSession, lastPart, mailedLink, register } from "../harness/browser-session.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { RawSocket } from "../harness/raw-socket.ts";
import { enableTotp, totpCode } from "../harness/totp-code.ts";
import { TestServer } from "../launch-server.ts";

const password = "correct horse";

let server: TestServer;
let operator: Caller;
let foreignRoom: { path: string };
beforeAll(async () => {
	server = await TestServer.launch({ ...AUTH_REQUIRED, ADMIN_TOTP: "required" });
	operator = await Caller.operator(server);
	foreignRoom = await (await Caller.user(server)).room();
});
afterAll(() => server?.stop());

let serial = 0;
const newAddress = (): string => `person${++serial}@example.org`;

/** Returns an admin who has the required second factor. */
async function newAdmin() {
	const email = newAddress();
	const browser = await register(server, email, password);
	const { id } = (await browser.get("/api/me")).body.user;
	const { key } = await enableTotp(browser, password);
	await operator.ok("PATCH", `/api/admin/resources/users/${id}`, { role: "admin" });
	const session = new Caller(server, decodeURIComponent(browser.cookies.get("sensocto.session_token")!));
	return { email, id, key, session };
}

type Admin = Awaited<ReturnType<typeof newAdmin>>;

async function ticketOf(issuer: Caller, path: string): Promise<() => Promise<boolean>> {
	const { encoded: ticket } = await issuer.ok("GET", `${path}/ticket`);
	return async () => (await operator.ok("POST", "/api/rooms/verify-ticket", { ticket })).valid;
}

async function invitationOf(issuer: Caller): Promise<() => Promise<boolean>> {
	const { url } = await issuer.ok("POST", "/api/admin/invitations", { email: newAddress() });
	const body = { token: lastPart(new URL(url).pathname), name: "Neo", password };
	return async () =>
		(await new BrowserSession(server).post("/api/auth/accept-invitation", body)).status === 200;
}

/** Creates one credential of each kind. Returns a function that lists those that still work. */
async function childrenOf({ email, key, session }: Admin): Promise<() => Promise<string[]>> {
	const { code } = await session.ok("POST", "/api/auth/code");
	const { topic } = await session.ok("POST", "/api/viewer-tokens", {});
	const pending = new BrowserSession(server);
	await pending.post("/api/auth/sign-in/email", { email, password });
	const checks: Record<string, () => Promise<boolean>> = {
		challenge: async () =>
			(await pending.post("/api/auth/two-factor/verify-totp", { code: totpCode(key, 1) })).status === 200,
		code: async () =>
			(await new BrowserSession(server).post("/api/auth/exchange", { token: code })).status === 200,
		"own ticket": await ticketOf(session, (await session.room()).path),
		"admin ticket": await ticketOf(session, foreignRoom.path),
		invitation: await invitationOf(session),
		"viewer token": async () => {
			const socket = await RawSocket.open(server.socketUrl("vsn=2.0.0"), 2);
			const reply = await push(socket, topic, "phx_join");
			await socket.close();
			return "ok" in reply;
		},
	};
	return async () => {
		const working: string[] = [];
		for (const [name, works] of Object.entries(checks)) if (await works()) working.push(name);
		return working;
	};
}

/** Changes a user and undoes the change in one transaction, so that no check can see the state in between. */
const flicker =
	(change: string, undo: string) =>
	({ id }: Admin) =>
		queryDatabase(
			server.dataDir,
			`do $$ begin update users set ${change} where id = '${id}'; update users set ${undo} where id = '${id}'; end $$`,
		);

async function resetPassword({ email }: Admin): Promise<void> {
	const browser = new BrowserSession(server);
	await browser.post("/api/auth/request-password-reset", { email });
	const token = lastPart(await mailedLink(server, email));
	await browser.post("/api/auth/reset-password", { token, newPassword: "another password" });
}

it.for<[string, (admin: Admin) => Promise<unknown>, string[]]>([
	[
		"a new name",
		({ session }) => session.ok("PATCH", "/api/me", { name: "Ada" }),
		["challenge", "code", "own ticket", "admin ticket", "invitation", "viewer token"],
	],
	["signing out", ({ session }) => session.ok("POST", "/api/auth/leave"), ["challenge"]],
	["a password reset", resetPassword, []],
	["a brief ban", flicker("banned = true", "banned = false"), []],
	["a brief demotion", flicker("role = 'user'", "role = 'admin'"), ["challenge", "code", "own ticket"]],
	[
		"a brief loss of the second factor",
		flicker("two_factor_enabled = false", "two_factor_enabled = true"),
		["code", "own ticket"],
	],
])("leaves the right credentials valid after %s", async ([, event, expected]) => {
	const admin = await newAdmin();
	const working = await childrenOf(admin);
	await event(admin);
	expect(await working()).toEqual(expected);
});

it("closes a socket after a brief ban, and lets the session create new credentials", async () => {
	const admin = await newAdmin();
	const socket = await admin.session.socket();
	await flicker("banned = true", "banned = false")(admin);
	expect((await socket.closed).code).toBe(1008);
	expect(await (await childrenOf(admin))()).toHaveLength(6);
});

it("revokes what an operator token created with the token, but not what has no parent", async () => {
	const script = await Caller.operator(server);
	const released = await invitationOf(script);
	await queryDatabase(server.dataDir, "update tokens set parent = null where parent like 'token:%'");
	const current = [await ticketOf(script, foreignRoom.path), await invitationOf(script)];
	expect(await current[0]!()).toBe(true);
	await queryDatabase(
		server.dataDir,
		"update tokens set revoked_at = now() where 'token:' || id in (select parent from tokens)",
	);
	const { invitations } = await operator.ok("GET", "/api/admin/invitations");
	expect(invitations.map(({ email }: { email: string }) => email)).not.toContain(
		`person${serial}@example.org`,
	);
	expect([await current[0]!(), await current[1]!(), await released()]).toEqual([false, false, true]);
});

it("aborts a download when its session ends", async () => {
	const user = await Caller.user(server);
	const { path } = await user.room();
	const headers = { authorization: `Bearer ${user.token}` };
	const size = 30_000_000;
	const upload = await fetch(`${server.url}${path}/files?name=large.mp4`, {
		method: "POST",
		headers: { ...headers, "content-type": "application/octet-stream" },
		body: Buffer.alloc(size, 1),
	});
	const file = (await upload.json()) as { url: string };
	const response = await new Promise<IncomingMessage>((resolve) =>
		get(server.url + file.url, { headers }, resolve),
	);
	expect(response.statusCode).toBe(200);
	const socket = await user.socket();
	await user.ok("POST", "/api/auth/leave");
	await socket.closed;
	await expect(response.toArray()).rejects.toThrow("aborted");
});
