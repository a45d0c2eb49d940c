import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { ComparedServer } from "../compared-server.ts";
import type { RecordingClient } from "../recording-client.ts";
import { dayStart, iso, times } from "../script-times.ts";

/** A sensor with six samples that are a minute apart, and its route. */
interface Logger {
	readonly client: RecordingClient;
	readonly id: string;
	readonly route: string;
	/** Returns the time of a sample, in ms. */
	at(index: number): number;
	upload(valueAt: (index: number) => number): Promise<void>;
}

const REPAIRS: Readonly<Record<string, (logger: Logger) => Promise<void>>> = {
	async "delete-and-restore"({ at, client, id, route }) {
		await client.send("DELETE", `${route}/data?from=${at(1)}&to=${at(3)}`);
		await client.samples(id);
		await client.get(`${route}/removals`);
		await client.post(`${route}/restore`);
	},

	async "delete-and-upload-again"({ at, client, route, upload }) {
		await client.send("DELETE", `${route}/samples?from=${at(0)}&to=${at(6)}&attribute=level`);
		await upload((index) => index + 0.5);
	},

	async "mark-as-missing"({ at, client, route }) {
		await client.post(`${route}/samples/missing`, { attribute: "level", from: at(0), min: 2, max: 3 });
	},

	async "shift-and-undo"({ at, client, id, route }) {
		const { undo } = await client.post(`${route}/samples/shift`, { from: at(0), to: at(6), by_ms: HOUR_MS });
		await client.samples(id);
		await client.post(`${route}/samples/shift`, undo);
	},

	async "shift-there-and-back"({ at, client, route }) {
		await client.post(`${route}/samples/shift`, { from: at(0), to: at(6), by_ms: HOUR_MS });
		await client.post(`${route}/samples/shift`, { from: at(60), to: at(66), by_ms: -HOUR_MS });
	},

	async "shift-by-less-than-the-range"({ at, client, route }) {
		await client.post(`${route}/samples/shift`, { from: at(0), to: at(6), by_ms: 1_500 });
	},

	async "shift-onto-samples"({ at, client, route }) {
		await client.mayFail.post(`${route}/samples/shift`, { from: at(0), to: at(2), by_ms: 3 * MINUTE_MS });
	},

	async "shift-onto-deleted-samples"({ at, client, route }) {
		await client.send("DELETE", `${route}/data?from=${at(3)}&to=${at(6)}`);
		await client.outcome("POST", `${route}/samples/shift`, { from: at(0), to: at(2), by_ms: 3 * MINUTE_MS });
		await client.outcome("POST", `${route}/restore`);
	},

	async "shift-into-a-recording"({ at, client, id, route }) {
		await client.post("/api/recordings", { name: id, sensors: [id], from: iso(at(60)), to: iso(at(70)) });
		await client.post(`${route}/samples/shift`, { from: at(0), to: at(6), by_ms: HOUR_MS });
	},

	async "shift-out-of-a-recording"({ at, client, id, route }) {
		await client.post("/api/recordings", { name: id, sensors: [id], from: iso(at(0)), to: iso(at(10)) });
		await client.post(`${route}/samples/shift`, { from: at(3), to: at(6), by_ms: HOUR_MS });
	},

	async "shift-and-upload-again"({ at, client, route, upload }) {
		await client.post(`${route}/samples/shift`, { from: at(0), to: at(6), by_ms: MINUTE_MS });
		await upload((index) => index + 0.5);
	},

	async "change-the-recipe"({ at, client, route }) {
		const factor = 0.1 / (client.server.run + 1);
		const recipe = { version: 1, columns: { level: { name: "Depth", factor, unit: "cm" } } };
		const { messages, offers, ...saved } = (await client.unrecorded("PUT", `${route}/recipe`, { recipe }))
			.body;
		client.record("saved recipe", { ...saved, messages: messages.length, offers: Array.isArray(offers) });
		await client.post(`${route}/data`, `time,level\n${iso(at(10))},1234`);
	},

	async describe({ client, route }) {
		await client.send("PATCH", route, { sensor_name: "Well", color: "#336699", mac_address: "a4c1380b5eed" });
		await client.send("PATCH", `${route}/attributes/level`, {
			display_name: "Depth",
			unit: "cm",
			min: 0,
			max: 9,
		});
		await client.get(`${route}/hardware`);
	},
};

/** Deletes and repairs uploaded samples. Each run has a day of its own in each sensor. */
export async function repairs(server: ComparedServer): Promise<void> {
	for (const [id, repair] of Object.entries(REPAIRS)) {
		const client = server.client(`repair, ${id}`);
		const route = `/api/sensors/${id}`;
		const at = (index: number): number => dayStart(server.run) + index * MINUTE_MS;
		const upload = async (valueAt: (index: number) => number): Promise<void> => {
			const lines = times(6, (index) => `${iso(at(index))},${valueAt(index)}`);
			await client.post(`${route}/data`, `time,level\n${lines.join("\n")}`);
		};
		await upload(Number);
		// A current sample shows both releases that the device's clock is correct.
		await client.post(`${route}/data`, { timestamp: Date.now(), battery: 90 });
		await client.read(`/api/export?sensors=${id}`);
		await repair({ client, id, route, at, upload });
		await client.sensor(id);
	}
}
