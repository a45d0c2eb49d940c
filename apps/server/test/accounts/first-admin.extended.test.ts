import { CLI_PROGRAM, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { BrowserSession, lastPart, register } from "../harness/browser-session.ts";
import { TestServer } from "../launch-server.ts";

const SETTINGS = { AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" };
const PATH = "/api/auth/first-admin";
const ADMIN = { name: "Boss", email: "Boss@example.org", password: "good password" };

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch(SETTINGS);
});
afterAll(() => server?.stop());

/** The secret of the link that the server printed. */
const printed = async (): Promise<string> =>
	lastPart((await server.process.waitForOutput(/\/first-admin\/(\S+)/))[1]!);

async function restart(): Promise<void> {
	await server.process.stop(60_000);
	server = await TestServer.launch({ ...SETTINGS, DATA_DIR: server.dataDir, PORT: String(server.port) });
}

describe("a platform without an admin", () => {
	it("prints a new link at each start; only the newest works, and only once", async () => {
		const old = await printed();
		await restart();
		const token = await printed();
		const stranger = new BrowserSession(server);
		expect((await stranger.post(PATH, { token })).status).toBe(403);
		expect((await stranger.post(PATH, { token: old, account: ADMIN })).status).toBe(410);
		const ann = await register(server, "ann@example.org");
		const taken = { ...ADMIN, email: "ANN@example.org" };
		expect((await stranger.post(PATH, { token, account: taken })).status).toBe(409);

		const browsers = [ann, ...Array.from({ length: 9 }, () => new BrowserSession(server))];
		const statuses = await Promise.all(
			browsers.map(async (browser, index) => {
				const account = browser === ann ? undefined : { ...ADMIN, email: `boss${index}@example.org` };
				return (await browser.post(PATH, { token, account })).status;
			}),
		);
		expect(statuses.toSorted()).toEqual([200, ...Array(9).fill(410)]);
		const admin = browsers[statuses.indexOf(200)]!;
		expect((await admin.get("/api/me")).body.user.role).toBe("admin");
		const { rows } = (await admin.get("/api/admin/resources/users?column=role&is=admin")).body;
		expect(rows).toHaveLength(1);
		const { trail } = (await admin.get(`/api/admin/resources/users/${rows[0].id}`)).body;
		expect(trail.map(({ action }: { action: string }) => action).sort()).toEqual([
			"become the first admin",
			"sign in",
		]);
	});
});

it("signs the new account in immediately, and accepts its password afterwards", async () => {
	const other = await TestServer.launch(SETTINGS);
	try {
		const [, token] = await other.process.waitForOutput(/\/first-admin\/(\S+)/);
		const browser = new BrowserSession(other);
		expect((await browser.post(PATH, { token, account: ADMIN })).status).toBe(200);
		expect((await browser.get("/api/me")).body.user).toMatchObject({ display_name: "Boss", role: "admin" });
		expect((await browser.get("/api/me/sessions")).body.sessions).toMatchObject([
			{ user_agent: "node", ip_address: expect.stringMatching(/^10\.0\./) },
		]);
		await browser.post("/api/auth/sign-out");
		expect((await browser.get("/api/me")).status).toBe(401);
		expect((await browser.post("/api/auth/sign-in/email", ADMIN)).status).toBe(200);
	} finally {
		await other.stop();
	}
});

it("lets the operator invite the first admin and reset a password without email", async () => {
	const other = await TestServer.launch({
		...SETTINGS,
		NODE_ENV: "production",
		SECRET_KEY_BASE: "s".repeat(32),
	});
	onTestFinished(() => other.stop());
	const admin = async (...args: string[]): Promise<string> => {
		const env = { DATA_DIR: other.dataDir, PUBLIC_URL: "https://clinic.example" };
		const command = await launchProcess(process.execPath, [CLI_PROGRAM, "admin", ...args], { env });
		await command.exited;
		return command.output.trim();
	};
	await other.process.waitForOutput(/first-admin/);
	const browser = new BrowserSession(other);
	const token = lastPart(await admin("--invite"));
	expect((await browser.post(PATH, { token, account: ADMIN })).status).toBe(200);
	expect(await admin("--invite")).toContain("already has an admin");
	expect(await admin("nobody@example.org", "--reset-password")).toContain("no account");

	const replaced = await admin(ADMIN.email, "--reset-password");
	const link = await admin(ADMIN.email, "--reset-password");
	expect(link).toContain("https://clinic.example/reset/");
	const password = "another good password";
	const reset = async (text: string) => {
		const body = { token: lastPart(text), newPassword: password };
		return (await new BrowserSession(other).post("/api/auth/reset-password", body)).status;
	};
	expect([await reset(replaced), await reset(link), await reset(link)]).toEqual([400, 200, 400]);
	expect((await browser.get("/api/me")).status).toBe(401);
	expect((await browser.post("/api/auth/sign-in/email", { ...ADMIN, password })).status).toBe(200);
});
