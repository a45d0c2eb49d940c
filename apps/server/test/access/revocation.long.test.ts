import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, mailsTo, push } from "../harness/access-fixture.ts";
import { RawSocket } from "../harness/raw-socket.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let operator: Caller;
let ann: Caller;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	[operator, ann] = await Promise.all([Caller.operator(server), Caller.user(server)]);
	await ann.feed("ecg");
});
afterAll(() => server?.stop());

const changeUser = ({ id }: Caller, change: object) =>
	operator.ok("PATCH", `/api/admin/resources/users/${id}`, change);

/** Returns a member of a new room that contains Ann's sensor. */
async function member(): Promise<{ user: Caller; path: string }> {
	const user = await Caller.user(server);
	const { path } = await ann.room(user);
	await ann.ok("POST", `${path}/sensors/ecg`);
	return { user, path };
}

async function withToken(user: Caller): Promise<{ device: Caller; revoke: () => Promise<unknown> }> {
	const { id, token } = await user.ok("POST", "/api/me/tokens", { name: "device" });
	return { device: new Caller(server, token), revoke: () => user.ok("DELETE", `/api/me/tokens/${id}`) };
}

it.each(["ban", "revocation"])(
	"closes a viewer token's channel and rejects the token after a %s",
	async (cause) => {
		const { user } = await member();
		const { device, revoke } = await withToken(user);
		const { topic } = await device.ok("POST", "/api/viewer-tokens", {});
		const socket = await RawSocket.open(server.socketUrl("vsn=2.0.0"), 2);
		expect(await push(socket, topic, "phx_join")).toHaveProperty("ok");
		await (cause === "ban" ? changeUser(user, { banned: true }) : revoke());
		await socket.received.find(({ event }) => event === "phx_error", "the end of the channel");
		expect(await push(socket, topic, "phx_join")).toEqual({ error: { reason: "unauthorized" } });
		await socket.close();
	},
);

it("closes the sockets of a demoted admin", async () => {
	const user = await Caller.user(server);
	await changeUser(user, { role: "admin" });
	const sockets = [await user.socket(), await (await withToken(user)).device.socket()];
	await changeUser(user, { role: "user" });
	for (const { closed } of sockets) expect((await closed).code).toBe(1008);
});

it("stops a replay when its token is revoked", async () => {
	const { device, revoke } = await withToken(ann);
	await ann.feed("tape", "time,hr\n2026-01-01T00:00:00Z,60\n2026-01-01T01:00:00Z,61\n");
	await device.ok("POST", "/api/replays", { sensors: ["tape"] });
	expect((await ann.ok("GET", "/api/replays")).replays).toHaveLength(1);
	await revoke();
	await waitUntil(async () => (await ann.ok("GET", "/api/replays")).replays.length === 0);
});

it("sends no alarm values to a banned user or a removed member", async () => {
	const [banned, removed] = [await member(), await member()];
	const threshold = { sensor_id: "ecg", attribute_id: "heartrate", above: 150, mail: true };
	const ids: string[] = [];
	for (const user of [banned.user, removed.user, ann])
		ids.push((await user.ok("POST", "/api/me/thresholds", threshold)).threshold.id);
	await changeUser(banned.user, { banned: true });
	await ann.ok("DELETE", `${removed.path}/members/${removed.user.id}`);
	await ann.feed("ecg", { heartrate: 181 });
	const isMailed = async ({ email }: Caller) =>
		(await mailsTo(server, email)).some((text) => text.includes("reached 181"));
	await waitUntil(() => isMailed(ann));
	expect([await isMailed(banned.user), await isMailed(removed.user)]).toEqual([false, false]);
	expect((await removed.user.ok("PATCH", `/api/me/thresholds/${ids[1]}`, {})).threshold).toMatchObject({
		sensor_id: "",
		sensor_name: "",
		alarm: null,
		status: { state: "cannot_check", reason: "not_shared" },
	});
});
