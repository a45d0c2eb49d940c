import { rmSync } from "node:fs";
import path from "node:path";
import { SensoctoApi, SensoctoSocket, type SensorIdentity } from "@sensocto/client";
import { launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { ParticipantScenario } from "../harness/participant-scenario.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const PROGRAM = path.join(import.meta.dirname, "../harness/sdk-participant.ts");

const STRAP: SensorIdentity = {
	sensorId: "strap",
	sensorName: "Strap",
	sensorType: "strap",
	connectorId: "app",
	connectorName: "App",
	connectorType: "typescript",
	attributes: {},
	provenance: "real",
};

it("keeps a participant in the host's report until they withdraw", { timeout: 240_000 }, async () => {
	const cwd = temporaryDirectory();
	onTestFinished(() => rmSync(cwd, { recursive: true }));
	const scenario = await ParticipantScenario.create((args) =>
		launchProcess(process.execPath, [PROGRAM, ...args], { cwd }),
	);
	await scenario.verify();
});

describe("the client's REST API", () => {
	let server: TestServer;
	let host: Caller;
	beforeAll(async () => {
		server = await TestServer.launch(AUTH_REQUIRED);
		host = await Caller.user(server);
	});
	afterAll(() => server?.stop());

	const newGuest = () => new SensoctoApi(server.url).signInAsGuest("Ada");

	function connect(): SensoctoSocket {
		const socket = new SensoctoSocket(server.url);
		socket.connect();
		onTestFinished(() => socket.close());
		return socket;
	}

	it("waits until a host admits the guest, or the caller aborts", async () => {
		const room = await host.room();
		await host.ok("PATCH", room.path, { waiting_room: true });
		const guest = await newGuest();
		const stop = new AbortController();
		const aborted = guest.joinRoom(room.code, { signal: stop.signal, onWaiting: () => stop.abort() });
		await expect(aborted).rejects.toMatchObject({ name: "AbortError" });
		const [{ id }] = (await host.ok("GET", room.path)).room.waiting;
		const onWaiting = () => void host.ok("PUT", `${room.path}/waiting/${id}`);
		expect(await guest.joinRoom(room.code, { onWaiting })).toMatchObject({ id: room.id });
	});

	it("consents to no wider audience than the room had at the join", async () => {
		const room = await host.room();
		await host.ok("PATCH", room.path, { history_audience: "hosts" });
		const guest = await newGuest();
		const sharing = guest.sharing(STRAP, await guest.joinRoom(room.code));
		await host.ok("PATCH", room.path, { history_audience: "everyone" });
		await sharing.start(connect());
		const data = await new Caller(server, guest.token!).ok("GET", "/api/me/data");
		expect(JSON.stringify(data)).toMatch(/"history":"hosts".*"needs_consent":true/);
	});

	it("gives each room a sensor of its own", async () => {
		const guest = await newGuest();
		const rooms = [await host.room(), await host.room()];
		for (const { code } of rooms) await guest.sharing(STRAP, await guest.joinRoom(code)).start(connect());
		for (const { id, path: roomPath } of rooms) {
			const { sensors } = (await host.ok("GET", roomPath)).room;
			expect(sensors).toMatchObject([{ sensor_id: expect.stringContaining(`strap-${id.slice(-12)}-`) }]);
		}
	});

	it("keeps an admin's sensor apart from that of a guest with the same app", async () => {
		const admin = await Caller.user(server);
		const operator = await Caller.operator(server);
		await operator.ok("PATCH", `/api/admin/resources/users/${admin.id}`, { role: "admin" });
		const guest = await Caller.guest(server);
		const room = await host.room();
		const share = async ({ token }: Caller) => {
			const api = new SensoctoApi(server.url, token);
			const sharing = api.sharing(STRAP, await api.joinRoom(room.code));
			await sharing.start(connect());
			return sharing;
		};
		const sensors = async () => (await host.ok("GET", room.path)).room.sensors;
		const ofGuest = await share(guest);
		const ofAdmin = await share(admin);
		expect(await sensors()).toHaveLength(2);
		await ofAdmin.withdraw();
		expect(await sensors()).toMatchObject([{ sensor_id: ofGuest.identity.sensorId }]);
	});

	it("shares the longest ID, also for a second person, and names the limit for a longer one", async () => {
		const room = await host.room();
		const sensorId = `${"ü".repeat(114)}x`;
		for (const guest of [await newGuest(), await newGuest()]) {
			const joined = await guest.joinRoom(room.code);
			await guest.sharing({ ...STRAP, sensorId }, joined).start(connect());
			const tooLong = { ...STRAP, sensorId: `${sensorId}x` };
			expect(() => guest.sharing(tooLong, joined)).toThrow("at most 229 bytes, but has 230");
		}
		expect((await host.ok("GET", room.path)).room.sensors).toHaveLength(2);
	});

	it("reports the server's error, and closes a stream that it may not share", async () => {
		const guest = await newGuest();
		await expect(guest.joinRoom("NOSUCHROOM")).rejects.toMatchObject({ code: "unknown_code" });
		const room = await host.room();
		const sharing = guest.sharing(STRAP, await guest.joinRoom(room.code));
		await host.ok("DELETE", room.path);
		await expect(sharing.start(connect())).rejects.toMatchObject({ code: "room_not_found" });
		const owner = new Caller(server, guest.token!);
		const sensorPath = `/api/sensors/${sharing.identity.sensorId}`;
		await expect
			.poll(async () => (await owner.ok("GET", sensorPath)).sensor.status)
			.toMatch(/^(offline|disconnected)$/);
	});

	it("puts no access token into the URL of a report", async () => {
		const { token } = await host.ok("POST", "/api/me/tokens", { name: "app" });
		expect(await new SensoctoApi(server.url, token).reportUrl("a")).toBe(`${server.url}/reports/a`);
	});
});
