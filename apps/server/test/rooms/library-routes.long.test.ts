import { get } from "node:http";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { type BrowserSession, register } from "../harness/browser-session.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

const password = "correct horse";

let server: TestServer;
let admin: BrowserSession;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	admin = await register(server, "root@example.org", password);
	await server.cli("admin", "root@example.org");
});
afterAll(() => server?.stop());

it("hides the library's other routes, even from an admin", async () => {
	const paths = ["admin/ban-user", "admin/set-role", "admin/update-user", "update-user", "update-session"];
	for (const path of [...paths, "delete-user", "change-email", "two-factor/send-otp"])
		expect([path, (await admin.post(`/api/auth/${path}`, {})).status]).toEqual([path, 404]);
});

it.each([
	"admin/list-users",
	"admin/list-users/",
	"%61dmin/list-users",
	"ok/../admin/list-users",
	"callback/../admin/list-users",
	"callback/..\\admin\\list-users",
	"callback/%2e%2e/admin/list-users",
])("does not pass the path %s to the library", async (path) => {
	// `fetch` would normalise the path.
	const target = { host: "127.0.0.1", port: server.port, path: `/api/auth/${path}` };
	const status = await new Promise((resolve, reject) =>
		get({ ...target, headers: { cookie: admin.cookie } }, (response) =>
			resolve(response.resume().statusCode),
		).on("error", reject),
	);
	expect([400, 404]).toContain(status);
});

it("lets users manage their own sign-in, logs the changes, and rejects a banned user", async () => {
	const ann = await register(server, "ann@example.org", password);
	const { id } = (await ann.get("/api/me")).body.user;
	expect((await ann.get("/api/auth/list-sessions")).body).toHaveLength(1);
	const change = (currentPassword: string, newPassword: string) =>
		ann.post("/api/auth/change-password", { currentPassword, newPassword });
	expect((await change(password, "another password")).status).toBe(200);
	await expect
		.poll(() =>
			queryDatabase(
				server.dataDir,
				"select entity_id, changes from audit_log where action = 'change the password'",
			),
		)
		.toEqual([{ entity_id: id, changes: {} }]);
	await (await Caller.operator(server)).ok("PATCH", `/api/admin/resources/users/${id}`, { banned: true });
	expect((await change("another password", password)).status).toBe(401);
});
