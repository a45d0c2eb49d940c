import { SensoctoSocket } from "@sensocto/client";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type BrowserSession, deviceToken, register } from "../harness/browser-session.ts";
import { TestServer } from "../launch-server.ts";

const CONNECTORS = "/api/connectors";
const SETTINGS = { AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" };

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch(SETTINGS);
});
afterAll(() => server?.stop());

/** Connects a device with one sensor and sends a sample. Returns a function that disconnects it. */
async function connect(token: string, sensorId: string, name: string, id = "gateway") {
	const socket = new SensoctoSocket(server.url, { params: { token } });
	socket.connect();
	const channel = socket.channel(`sensor:${sensorId}`, {
		sensor_name: sensorId,
		connector_id: id,
		connector_name: name,
		connector_type: "esp32",
	});
	await channel.join();
	channel.send("measurement", { attribute_id: "heartrate", payload: 61, timestamp: Date.now() });
	return () => socket.close();
}

const listed = async (browser: BrowserSession) => (await browser.get(CONNECTORS)).body.connectors;

/** Waits until a user's only connector matches, and returns it. */
async function settled(browser: BrowserSession, expected: object) {
	const isThere = async () => {
		const [connector] = await listed(browser);
		return Object.entries(expected).every(([key, value]) => connector?.[key] === value);
	};
	await waitUntil(isThere, { what: `a connector with ${JSON.stringify(expected)}` });
	return (await listed(browser))[0];
}

describe("a user's connectors", () => {
	it("are listed with their sensors only for their owner, even if other users use the same connector id", async () => {
		const [ann, bob] = [await register(server, "ann@example.org"), await register(server, "bob@example.org")];
		const leave = await connect(await deviceToken(ann), "belt", "ESP");
		const annsDevice = await settled(ann, { status: "online" });
		expect(annsDevice).toMatchObject({ name: "ESP", connector_type: "iot", configuration: {} });
		expect(annsDevice.sensors).toMatchObject([{ sensor_id: "belt", sensor_type: "generic" }]);
		expect(await listed(bob)).toEqual([]);
		const path = `${CONNECTORS}/${annsDevice.id}`;
		for (const answer of [
			await bob.get(path),
			await bob.send("PUT", path, { name: "Mine" }),
			await bob.send("DELETE", path),
		])
			expect(answer.status).toBe(404);

		const leaveToo = await connect(await deviceToken(bob), "ring", "ESP");
		const bobsDevice = await settled(bob, { status: "online" });
		const { created_at } = (await bob.get("/api/me/export")).body.sensors[0];
		expect(bobsDevice.inserted_at).toBe(created_at);
		expect(bobsDevice.sensors).toMatchObject([{ sensor_id: "ring" }]);
		expect((await bob.send("PUT", path, { name: "Bob's" })).body.connector.name).toBe("Bob's");
		expect((await ann.get(path)).body.connector).toMatchObject({
			name: "ESP",
			sensors: [{ sensor_id: "belt" }],
		});
		await Promise.all([leave(), leaveToo()]);
	});

	it("keep an assigned name when they reconnect under another name, also in sensor lists", async () => {
		const eve = await register(server, "eve@example.org");
		const token = await deviceToken(eve);
		const leave = await connect(token, "strap", "Firmware 1", "esp-1");
		const { id } = await settled(eve, { name: "Firmware 1" });
		expect((await eve.send("PUT", `${CONNECTORS}/${id}`, { name: " " })).status).toBe(422);
		expect((await eve.send("PUT", `${CONNECTORS}/${id}`, { name: "Kitchen" })).status).toBe(200);
		await leave();
		const leaveAgain = await connect(token, "strap", "Firmware 2", "esp-1");
		const device = await settled(eve, { name: "Kitchen", device_name: "Firmware 2" });
		const sensor = async () => (await eve.get("/api/sensors/strap")).body.sensor;
		expect((await sensor()).connector_name).toBe("Kitchen");
		expect((await eve.send("PUT", `${CONNECTORS}/${device.id}`, { name: null })).body.connector.name).toBe(
			"Firmware 2",
		);
		expect((await sensor()).connector_name).toBe("Firmware 2");
		await leaveAgain();
	});

	it("show the token that they use, and are blocked once it is revoked", async () => {
		const kim = await register(server, "kim@example.org");
		const token = await deviceToken(kim);
		const send = () =>
			server.request("/api/sensors/thermo/data", {
				method: "POST",
				headers: { authorization: `Bearer ${token}` },
				body: JSON.stringify({ temperature: 21 }),
			});
		expect((await send()).status).toBe(200);
		const shows = async () => (await listed(kim))[0]?.token;
		await waitUntil(async () => (await shows()) != null, { what: "the token of the device" });
		expect(await listed(kim)).toMatchObject([{ name: "thermo", device_name: "HTTP" }]);
		expect((await kim.send("DELETE", `/api/me/tokens/${(await shows()).id}`)).status).toBe(200);
		expect((await send()).status).toBe(401);
		expect(await shows()).toBeNull();
	});

	it("do not reveal their assigned name to the new owner of one of their sensors", async () => {
		const [max, nia] = [await register(server, "max@example.org"), await register(server, "nia@example.org")];
		const leave = await connect(await deviceToken(max), "cuff", "Firmware", "cuff-1");
		const { id } = await settled(max, { status: "online" });
		await max.send("PUT", `${CONNECTORS}/${id}`, { name: "Max's bedside" });
		await max.send("PUT", "/api/sensors/cuff/offer", { email: "nia@example.org" });
		expect((await nia.post("/api/me/offers/cuff", { take: true })).status).toBe(200);
		expect((await nia.get("/api/sensors/cuff")).body.sensor.connector_name).toBe("Firmware");
		expect(await listed(nia)).toMatchObject([{ name: "Firmware", sensors: [{ sensor_id: "cuff" }] }]);
		expect(await listed(max)).toEqual([]);
		await leave();
	});

	it("can be deleted while offline and are listed again when they reconnect; their sensors remain", async () => {
		const dan = await register(server, "dan@example.org");
		const token = await deviceToken(dan);
		const leave = await connect(token, "scale", "Scale", "scale-1");
		const { id } = await settled(dan, { status: "online" });
		expect((await dan.send("DELETE", `${CONNECTORS}/${id}`)).status).toBe(409);
		await leave();
		await settled(dan, { status: "offline" });
		expect((await dan.send("DELETE", `${CONNECTORS}/${id}`)).body).toMatchObject({ ok: true });
		expect(await listed(dan)).toEqual([]);
		expect((await dan.get(`${CONNECTORS}/${id}`)).status).toBe(404);
		expect((await dan.get("/api/sensors/scale/attributes/heartrate/history")).body.samples).toBe(1);
		const leaveAgain = await connect(token, "scale", "Scale", "scale-1");
		await settled(dan, { status: "online" });
		await leaveAgain();
	});
});
