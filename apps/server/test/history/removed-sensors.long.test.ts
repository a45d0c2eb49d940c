import { SensoctoSocket } from "@sensocto/client";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type BrowserSession, deviceToken, register } from "../harness/browser-session.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let ann: BrowserSession;
let token: string;
beforeAll(async () => {
	server = await TestServer.launch({ AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" });
	ann = await register(server, "ann@example.org");
	token = await deviceToken(ann);
});
afterAll(() => server?.stop());

const send = async (sensor: string, data: object, as = token) => {
	const { status } = await server.request(`/api/sensors/${sensor}/data`, {
		method: "POST",
		headers: { authorization: `Bearer ${as}` },
		body: JSON.stringify(data),
	});
	return status;
};
const listed = async (): Promise<string[]> =>
	(await ann.get("/api/sensors")).body.sensors.map(({ sensor_id }: { sensor_id: string }) => sensor_id);
const samples = async (sensor: string): Promise<number> =>
	(await ann.get(`/api/sensors/${sensor}/attributes/temp/history`)).body.samples;
const inTenMinutes = (time: string): boolean => Math.abs(Date.parse(time) - Date.now() - 600_000) < 60_000;

/** Connects a device. */
async function connect(sensor: string) {
	const socket = new SensoctoSocket(server.url, { params: { token } });
	socket.connect();
	const channel = socket.channel(`sensor:${sensor}`, { sensor_name: sensor });
	await channel.join();
	const measure = (timestamp = Date.now()) =>
		channel.send("measurement", { attribute_id: "temp", payload: 9, timestamp });
	return { measure, socket };
}

describe("removing a sensor", () => {
	it("removes it from lists and the search immediately, and can be undone", async () => {
		await send("attic", [{ temp: 20 }, { temp: 21 }]);
		await ann.send("PATCH", "/api/sensors/attic", { sensor_name: "Loft" });
		await waitUntil(async () => (await samples("attic")) === 2, { what: "two samples" });
		const { body, status } = await ann.send("DELETE", "/api/sensors/attic");
		expect([status, inTenMinutes(body.undo_until)]).toEqual([200, true]);
		expect(await listed()).not.toContain("attic");
		expect((await ann.get("/api/sensors/attic")).status).toBe(404);
		expect((await ann.send("DELETE", "/api/sensors/attic")).status).toBe(404);

		const bob = await register(server, "bob@example.org");
		expect((await bob.post("/api/sensors/attic/restore")).status).toBe(404);
		// His sensor is a different one, so hers can still be restored.
		expect(await send("attic", { temp: 1 }, await deviceToken(bob))).toBe(200);
		expect((await bob.get("/api/sensors/attic")).body.sensor.sensor_id).not.toBe("attic");

		expect((await ann.post("/api/sensors/attic/restore")).body.sensor).toMatchObject({ sensor_name: "Loft" });
		expect(await listed()).toContain("attic");
		expect(await samples("attic")).toBe(2);
		expect((await ann.post("/api/sensors/attic/restore")).status).toBe(410);
	});

	it("makes it inaccessible once it has left the lists", async () => {
		await send("pantry", { temp: 9 });
		await waitUntil(async () => (await samples("pantry")) === 1, { what: "a sample" });
		let isRemoved = false;
		const removal = ann.send("DELETE", "/api/sensors/pantry").finally(() => {
			isRemoved = true;
		});
		const answers: number[] = [];
		while (!isRemoved) answers.push((await ann.get("/api/sensors/pantry")).status);
		await removal;
		answers.push((await ann.get("/api/sensors/pantry")).status);
		expect(answers.slice(answers.indexOf(404))).not.toContain(200);
		expect(await listed()).not.toContain("pantry");
	});

	it("lets a device that keeps sending start a new sensor, and the old history can still be restored", async () => {
		const { measure, socket } = await connect("cellar");
		measure();
		await waitUntil(async () => (await samples("cellar")) === 1, { what: "a sample" });
		expect((await ann.send("DELETE", "/api/sensors/cellar")).status).toBe(200);
		await waitUntil(async () => (await listed()).includes("cellar"), { what: "the sensor to come back" });
		expect((await samples("cellar")) ?? 0).toBe(0);
		measure();
		await waitUntil(async () => (await samples("cellar")) === 1, { what: "a new sample" });
		expect((await ann.post("/api/sensors/cellar/restore")).status).toBe(200);
		expect(await samples("cellar")).toBe(2);
		await socket.close();
	});

	it("also happens when all samples of a disconnected sensor are deleted, but not when only some are", async () => {
		const now = Date.now();
		const { measure, socket } = await connect("porch");
		for (const ago of [60_000, 30_000, 10_000]) measure(now - ago);
		await waitUntil(async () => (await samples("porch")) === 3, { what: "three samples" });
		const path = "/api/sensors/porch/data";
		const { body } = await ann.send("DELETE", `${path}?from=${now - 40_000}&to=${now - 20_000}`);
		expect(inTenMinutes(body.undo_until)).toBe(true);
		expect(await samples("porch")).toBe(2);
		expect((await ann.send("DELETE", `${path}?from=${now}&to=${now - 1}`)).status).toBe(422);
		expect(await listed()).toContain("porch");
		await socket.close();
		const isOff = async () => (await ann.get("/api/sensors/porch")).body.sensor.status !== "online";
		await waitUntil(isOff, { what: "the device to be off" });
		await ann.send("DELETE", path);
		expect(await listed()).not.toContain("porch");
		await ann.post("/api/sensors/porch/restore");
		expect(await samples("porch")).toBe(2);
	});
});
