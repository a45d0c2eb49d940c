import { SensoctoSocket } from "@sensocto/client";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { hasCommit, installRelease } from "../harness/previous-release.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

/** The last release that guessed units and rescaled fractions. */
const GUESSING = "043d9ec7";

let server: TestServer;

async function call(method: string, path: string, body?: object) {
	const headers = { "content-type": "application/json" };
	const response = await server.request(path, { method, headers, body: JSON.stringify(body) });
	expect(response.status, JSON.stringify(response.body)).toBeLessThan(300);
	return response.body;
}

const post = (id: string, body: object) => call("POST", `/api/sensors/${id}/data`, body);

/** Declares the signal, so that its numbers take the channel's fast path. */
async function stream(id: string, attribute_id: string, payload: number): Promise<void> {
	const socket = new SensoctoSocket(server.url);
	socket.connect();
	const attributes = { [attribute_id]: { attribute_type: attribute_id } };
	const channel = socket.channel(`sensor:${id}`, { sensor_id: id, attributes });
	await channel.join();
	channel.send("measurement", { attribute_id, payload, timestamp: Date.now() });
	await channel.push("ping", {});
	await socket.close();
}

/** Returns each signal as `id value unit`. */
async function shown(id: string): Promise<string[]> {
	const { attributes } = (await server.sensor(id))!;
	return attributes.map(({ attribute_id, last_value, unit }) => {
		const value = Object(last_value!.payload).level ?? last_value!.payload;
		return `${attribute_id} ${value} ${unit}`;
	});
}

describe.skipIf(!hasCommit(GUESSING))("after an upgrade from guessed units", () => {
	beforeAll(async () => {
		const DATA_DIR = temporaryDirectory("sensocto-units-");
		server = await TestServer.launch({ DATA_DIR }, (await installRelease(GUESSING)).command);
		await stream("oximeter", "spo2", 0.97);
		await post("phone", { battery: 0.79 });
		await post("torch", { battery: 2 });
		await post("dryer", { humidity: 30 });
		await post("kiln", { humidity: "30 %" });
		await post("hydrometer", { battery: 3.9 });
		await post("porch", { temp: 41 });
		await call("PATCH", "/api/sensors/porch/attributes/temp", { unit: "°F" });
		await server.process.stop(20_000);
		server = await TestServer.launch({ DATA_DIR });
	}, 240_000);
	afterAll(() => server?.stop());

	it("keeps the rescaling of fractions, on a channel too, and shows it in the recipe and the report", async () => {
		await stream("oximeter", "spo2", 0.96);
		await post("phone", { battery: 0.78 });
		expect([await shown("oximeter"), await shown("phone")]).toEqual([["spo2 96 %"], ["battery 78 %"]]);
		await expect
			.poll(() => call("GET", "/api/admin/upgrade-report"))
			.toMatchObject({ changes: [{ kind: "fraction_kept", count: 2 }] });
		server = await server.restart();
		await stream("oximeter", "spo2", 1);
		await post("phone", { battery: 0.01 });
		expect([await shown("oximeter"), await shown("phone")]).toEqual([["spo2 100 %"], ["battery 1 %"]]);
		expect(await call("GET", "/api/sensors/phone/recipe")).toMatchObject({
			recipe: { columns: { battery: { unit: "ratio" } } },
		});
	});

	it("stores a draining battery and a new signal as they are sent", async () => {
		await post("torch", { battery: 0.9 });
		await post("new", { battery: 0.79 });
		expect([await shown("torch"), await shown("new")]).toEqual([["battery 0.9 %"], ["battery 0.79 null"]]);
	});

	it("never rescales a value that states %, nor any after the device has sent a percentage", async () => {
		await post("kiln", { humidity: 0.25, unit: "%" });
		expect(await shown("kiln")).toContain("humidity 0.25 %");
		const unit = async () => (await call("GET", "/api/sensors/dryer/recipe")).recipe.columns.humidity.unit;
		await post("dryer", { humidity: 0.25 });
		await expect.poll(unit).toBe("ratio");
		await post("dryer", { humidity: 51.8 });
		expect(await shown("dryer")).toEqual(["humidity 51.8 %"]);
		await expect.poll(unit).toBeUndefined();
		await post("dryer", { humidity: 0.5 });
		expect(await shown("dryer")).toEqual(["humidity 0.5 %"]);
	});

	it("continues the signal of a battery's voltage", async () => {
		await post("hydrometer", { battery: 4 });
		expect(await shown("hydrometer")).toEqual(["battery_volts 4 V"]);
	});

	it("converts a stated unit to the one with which the owner has corrected an assumed unit", async () => {
		await post("porch", { temp: 50 });
		expect(await shown("porch")).toEqual(["temp 50 °F"]);
		await post("porch", { temp: "20 °C" });
		expect(await shown("porch")).toEqual(["temp 68 °F"]);
	});
});
