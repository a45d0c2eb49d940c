import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, mailsTo } from "../harness/access-fixture.ts";
import { BrowserSession } from "../harness/browser-session.ts";
import { TestServer } from "../launch-server.ts";

const PATH = "/api/admin/invitations";
const password = "good password";

let server: TestServer;
let operator: Caller;
beforeAll(async () => {
	server = await TestServer.launch({ ...AUTH_REQUIRED, SIGNUP: "invite" });
	operator = await Caller.operator(server);
});
afterAll(() => server?.stop());

const secretOf = ({ url }: { url: string }) => /sns_[\w-]+/.exec(url)![0];
const invite = async (email: string) => secretOf(await operator.ok("POST", PATH, { email }));
const accept = (token: string, browser = new BrowserSession(server)) =>
	browser.post("/api/auth/accept-invitation", { token, name: "Ivy", password });

async function invited(email: string) {
	const browser = new BrowserSession(server);
	expect((await accept(await invite(email), browser)).status).toBe(200);
	return { browser, user: (await browser.get("/api/me")).body.user };
}

it("creates a signed-in ordinary user for the invited address, who can sign in again", async () => {
	const { browser, user } = await invited("Ivy@Example.org");
	expect(user).toMatchObject({ email: "ivy@example.org", role: "user" });
	const signIn = await new BrowserSession(server).post("/api/auth/sign-in/email", {
		email: user.email,
		password,
	});
	expect(signIn.status).toBe(200);
	expect((await browser.post(PATH, { email: "friend@example.org" })).status).toBe(403);
	expect((await browser.get(PATH)).status).toBe(403);
	expect((await operator.send("POST", PATH, { email: "IVY@example.org" })).status).toBe(409);
});

it("accepts one of several concurrent requests, and is no access token", async () => {
	const token = await invite("once@example.org");
	expect(await new Caller(server, token).status("/api/sensors")).toBe(401);
	const responses = await Promise.all(Array.from({ length: 4 }, () => accept(token)));
	expect(responses.map(({ status }) => status).sort()).toEqual([200, 410, 410, 410]);
});

it("rejects a replaced or revoked invitation", async () => {
	const replaced = await invite("twice@example.org");
	const revoked = await invite("twice@example.org");
	const { invitations } = await operator.ok("GET", PATH);
	expect(invitations).toMatchObject([{ email: "twice@example.org" }]);
	await operator.ok("DELETE", `${PATH}/${invitations[0].id}`);
	for (const token of [replaced, revoked])
		expect((await accept(token)).body.error).toBe("invalid_invitation");
});

it.each([{ role: "user" }, { banned: true }])(
	"rejects an invitation after its admin becomes %j",
	async (change) => {
		const { browser, user } = await invited(`${Object.keys(change)[0]}@example.org`);
		await operator.ok("PATCH", `/api/admin/resources/users/${user.id}`, { role: "admin" });
		const token = secretOf((await browser.post(PATH, { email: "late@example.org" })).body);
		await operator.ok("PATCH", `/api/admin/resources/users/${user.id}`, change);
		expect((await accept(token)).body.error).toBe("invalid_invitation");
	},
);

it("rejects registration and sends sign-in links only to existing accounts", async () => {
	const browser = new BrowserSession(server);
	const registration = await browser.post("/api/auth/sign-up/email", {
		name: "Eve",
		email: "eve@example.org",
		password,
	});
	expect(registration.body.error).toBe("signup_disabled");
	await invited("known@example.org");
	for (const email of ["eve@example.org", "known@example.org"])
		expect((await browser.post("/api/auth/sign-in/magic-link", { email })).status).toBe(200);
	expect(await mailsTo(server, "eve@example.org")).toEqual([]);
	expect(await mailsTo(server, "known@example.org")).toHaveLength(1);
});

it("remembers no guests while registration needs an invitation", async () => {
	const guest = await Caller.guest(server);
	expect((await guest.ok("GET", "/api/auth/providers")).can_remember).toBe(false);
	expect((await guest.send("POST", "/api/me/remember")).body.error).toBe("signup_disabled");
});

it("keeps invitations over a restart, but accepts none with SIGNUP=closed", async () => {
	const token = await invite("pending@example.org");
	const restart = async (SIGNUP: string) => {
		await server.process.stop();
		server = await TestServer.launch({ ...AUTH_REQUIRED, SIGNUP, DATA_DIR: server.dataDir });
		operator.server = server;
	};
	await restart("closed");
	expect((await accept(token)).body.error).toBe("signup_disabled");
	expect((await operator.send("POST", PATH, { email: "new@example.org" })).body.error).toBe(
		"signup_disabled",
	);
	await restart("open");
	expect((await accept(token)).status).toBe(200);
});
