import { SensoctoSocket, ViewerSession } from "@sensocto/client";
import type { Alert, AlertUpdate } from "@sensocto/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Inbox } from "../harness/inbox.ts";
import { RawSocket } from "../harness/raw-socket.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch();
});
afterAll(() => server?.stop());

const SENSOR = "AA:BB:CC";

/** Interval between values in ms. Long enough for each to be reported separately. */
const EVERY_MS = 600;

/** Number of plausible values before the implausible ones. A new sensor's streams are read within 2 s. */
const PLAUSIBLE_VALUES = 5;

/** A viewer that records all alerts. */
async function viewer(directory: boolean): Promise<{ updates: Inbox<AlertUpdate>; close(): Promise<void> }> {
	const socket = new SensoctoSocket(server.url);
	socket.connect();
	const session = new ViewerSession(socket, { viewId: `view ${directory}`, directory });
	const updates = new Inbox<AlertUpdate>();
	session.channel.on("alert", (payload) => updates.push(payload as AlertUpdate));
	await session.open();
	return { updates, close: () => socket.close() };
}

/** A device whose heart rate becomes implausible after the server has had time to read plausible values. */
async function strangeDevice(until: Promise<unknown>): Promise<RawSocket> {
	const socket = await RawSocket.open(server.socketUrl());
	const topic = `sensor:${SENSOR}`;
	const params = {
		sensor_id: SENSOR,
		sensor_name: "Person 1",
		attributes: { heartrate: { attribute_type: "heartrate" } },
	};
	await socket.ask({ topic, event: "phx_join", payload: params, ref: "join" });
	let over = false;
	void until.then(() => {
		over = true;
	});
	let count = 0;
	const send = (): void => {
		if (over) return;
		const payload = {
			attribute_id: "heartrate",
			payload: count++ < PLAUSIBLE_VALUES ? 61 : 999,
			timestamp: Date.now(),
		};
		socket.send({ topic, event: "measurement", payload, ref: "m" });
		setTimeout(send, EVERY_MS);
	};
	send();
	return socket;
}

async function listed(query: string): Promise<Alert[]> {
	const answer = await fetch(`${server.url}/api/alerts${query}`);
	return ((await answer.json()) as { alerts: Alert[] }).alerts;
}

describe("an unusual value in a stream", () => {
	it("is reported to directory subscribers, added to the alert list, and raises the device's attention", async () => {
		expect(await listed("")).toEqual([]);
		const [follower, other] = await Promise.all([viewer(true), viewer(false)]);
		const first = follower.updates.next(({ alerts }) => alerts.length > 0, "an alert");
		const device = await strangeDevice(first);
		const { alerts } = await first;
		const reason = "heart rate 999\u00a0bpm cannot be right: outside 20–300";
		expect(alerts[0]).toMatchObject({
			sensor_id: SENSOR,
			sensor_name: "Person 1",
			attribute_id: "heartrate",
			kind: "implausible",
			value: 999,
			reason,
		});
		expect(await listed(`?sensor_id=${encodeURIComponent(SENSOR)}&limit=1`)).toEqual([alerts[0]]);
		expect(await listed("?sensor_id=other")).toEqual([]);
		expect(await server.sensor(SENSOR)).toMatchObject({ attention_level: "high" });
		const late = await viewer(true);
		const updates = await late.updates.next(() => true, "the alerts so far");
		expect(updates).toEqual({ full: true, alerts: await listed("?limit=50") });
		expect(other.updates.all).toEqual([]);
		await Promise.all([follower.close(), other.close(), late.close(), device.close()]);
	});

	it("rejects an invalid limit", async () => {
		const statuses = await Promise.all(
			["?limit=0", "?limit=501", "?limit=x"].map(
				async (query) => (await fetch(`${server.url}/api/alerts${query}`)).status,
			),
		);
		expect(statuses).toEqual([422, 422, 422]);
	});
});
