import pg from "pg";
import { applyErasureRules } from "../../apps/server/src/storage/erasure/erasure-rules.ts";
import { embeddedConnection } from "../../apps/server/test/harness/query-database.ts";
import { lastSessionOf } from "./reading-stories.ts";
import type { Story } from "./side.ts";
import { Socket } from "./socket.ts";

const sending: Story = async ({ maker: { caller, thermometer }, unique }) => {
	const at = `/api/sensors/${unique}`;
	await caller.variant("a new sensor").post(`${at}/data`, { air: { co2: 612 } });
	await caller.post(`${at}/data`, { air: { co2: 613 } });
	await caller.get(`${at}/data?co2=615`);
	for (const path of ["/write", "/api/v2/write"]) await caller.post(path, `${thermometer} temperature=21`);
	await caller.post("/query", "q=CREATE+DATABASE+telegraf");
	const { recipe } = await caller.get(`${at}/recipe`);
	await caller.post(`${at}/recipe/preview`, { recipe });
	await caller.put(`${at}/recipe`, { recipe });
	const field = { topic: "shed", path: "$.air.mode", sensor_id: unique, attribute_id: "mode" };
	const { mapping } = await caller.post("/api/message-mappings", field);
	await caller.delete(`/api/message-mappings/${mapping.id}`);
	await caller.delete(at);
};

const devices: Story = async ({ maker, roomId, unique }) => {
	await Socket.use(maker.caller.variant("a device"), async (socket) => {
		await socket.join(`sensocto:connector:${maker.belt}`, { connector_id: maker.belt });
		const topic = `sensocto:sensor:${maker.belt}`;
		const names = { sensor_name: "Belt", sensor_type: "belt", connector_name: "Belt" };
		await socket.join(topic, { sensor_id: maker.belt, ...names, room_id: roomId, session: unique });
		const measurements = [{ attribute_id: "heartrate", payload: 60, timestamp: Date.now() }];
		// The reply to a numbered batch follows its commit, so this includes the history writer.
		await socket.push(topic, "measurements_batch", { seq: 1, measurements });
	});
};

const sensorSettings: Story = async ({ maker: { belt, caller, thermometer } }) => {
	const at = `/api/sensors/${thermometer}`;
	await caller.patch(at, { sensor_name: "Attic", visibility: "private" });
	await caller.patch(at, { visibility: "room" });
	await caller.patch(`${at}/attributes/temperature`, { display_name: "Warmth" });
	await caller.put(`${at}/links/${belt}`, { relation: "pair" });
	await caller.delete(`${at}/links/${belt}`);
	await caller.put(`/api/me/favorites/${thermometer}`);
	await caller.delete(`/api/me/favorites/${thermometer}`);
	const corrections = `/api/sensors/${belt}/attributes/rr/corrections`;
	const { correction } = await caller.post(corrections, { kind: "exclude", from: Date.now() });
	await caller.delete(`${corrections}/${correction.id}`);
};

const controls: Story = async ({ maker: { caller }, unique }) => {
	const at = `/api/sensors/${unique}`;
	const signal = `${at}/attributes/level`;
	await caller.unmeasured.post(`${at}/data`, { level: 1 });
	await caller.put(`${signal}/control`, { kind: "number", min: 0, max: 9 });
	await caller.get(`${signal}/control`);
	const { command } = await caller.post(`${signal}/commands`, { value: 2 });
	await caller.variant("with a command").post(`${at}/data`, { level: 1 });
	await caller.get(`${signal}/commands/${command.id}`);
	await caller.delete(`${signal}/control`);
	await caller.unmeasured.delete(at);
};

const alarms: Story = async ({ host, maker, member, run }) => {
	// Test notifications are rate-limited per account.
	const { caller, thermometer } = [host, maker, member][run % 3]!;
	const limit = { sensor_id: thermometer, attribute_id: "temperature", above: 30 };
	const { threshold } = await caller.post("/api/me/thresholds", limit);
	const at = `/api/me/thresholds/${threshold.id}`;
	await caller.patch(at, { muted_for_min: 60 });
	await caller.post(`${at}/test`);
	await caller.delete(at);
};

const edits: Story = async ({ maker: { caller }, unique }) => {
	const at = `/api/sensors/${unique}`;
	await caller.unmeasured.post(`${at}/data`, [{ temperature: 20 }, { temperature: 21 }]);
	// An export waits until the samples are stored.
	await caller.unmeasured.get(`/api/export?sensors=${unique}`);
	const { removal } = await caller.delete(`${at}/samples?attribute=temperature`);
	await caller.post(`${at}/edits/${removal.id}/undo`);
	await caller.post(`${at}/samples/shift`, { by_ms: -1 });
	const { edit } = await caller.post(`${at}/samples/rescale`, { attribute: "temperature", factor: 0.1 });
	await caller.post(`${at}/edits/${edit.id}/undo`);
	await caller.post(`${at}/samples/missing`, { attribute: "temperature", min: 0 });
	const ahead = { attribute_id: "temperature", payload: 22, timestamp: Date.now() + 60_000 };
	await caller.unmeasured.post(`${at}/data`, [ahead]);
	await caller.patch(`${at}/clock`, { confirmed: true });
	await caller.delete(`${at}/data`);
	await caller.post(`${at}/restore`);
	await caller.unmeasured.delete(at);
};

const transfers: Story = async ({ maker: { caller }, member, unique }) => {
	const at = `/api/sensors/${unique}`;
	await Socket.use(caller.unmeasured, async (socket) => {
		const topic = `sensocto:sensor:${unique}`;
		await socket.join(topic, { sensor_id: unique, session: unique });
		const measurements = [{ attribute_id: "temperature", payload: 20, timestamp: Date.now() }];
		await socket.push(topic, "measurements_batch", { seq: 1, measurements });
	});
	const { connectors } = await caller.unmeasured.get("/api/connectors");
	const connector = connectors.find((each: { connector_id: string }) => each.connector_id === unique);
	await caller.put(`/api/connectors/${connector.id}`, { name: "Gift" });
	await caller.delete(`/api/connectors/${connector.id}`);
	await caller.put(`${at}/offer`, { email: member.email });
	await caller.get(`${at}/offer`);
	await caller.delete(`${at}/offer`);
	await caller.put(`${at}/offer`, { email: member.email });
	await member.caller.post(`/api/me/offers/${unique}`, { take: true });
	await member.caller.unmeasured.delete(at);
};

const imports: Story = async ({ maker: { caller }, unique }) => {
	const file = `time,${unique}\n2024-05-01T10:00:00Z,21.5\n2024-05-01T10:01:00Z,21.75\n`;
	const done = await caller.post(`/api/imports?wait=60&name=${unique}.csv`, file);
	await caller.get(`/api/imports/${done.import.id}`);
	await caller.delete(`/api/imports/${done.import.id}`);
};

const replays: Story = async (scene) => {
	const { belt, caller } = scene.maker;
	const { replay } = await caller.post("/api/replays", { sensors: [belt], ...(await lastSessionOf(scene)) });
	await caller.patch(`/api/replays/${replay.id}`, { paused: true });
	await caller.delete(`/api/replays/${replay.id}`);
};

/** A job purges a deleted sensor ten minutes later. This runs its erasure rules, and rolls them back. */
const purging: Story = async ({ maker: { caller, phone }, server }) => {
	const client = new pg.Client(embeddedConnection(server.dataDir));
	await client.connect();
	try {
		await client.query("begin");
		await caller.run("erase a deleted sensor, database only", async () => ({
			result: await applyErasureRules(client, "sensor", [phone]),
			bytes: 0,
		}));
	} finally {
		await client.end();
	}
};

const adminChanges: Story = async ({ admin, maker, unique }) => {
	await admin.put("/api/admin/modules/CircadianScheduler", { mode: "on" });
	await admin.post("/api/admin/workers/HomeostaticTuner/crash");
	await admin.get("/api/map-tiles");
	await admin.post("/api/admin/load", { label: null });
	await admin.delete("/api/admin/upgrade-report/single_topic");
	await admin.patch(`/api/admin/resources/users/${maker.id}`, { role: "user" });
	const types = "/api/admin/resources/sensor_types";
	await admin.delete(`${types}/${(await admin.post(types, { name: unique })).id}`);
};

/** The stories that change sensors, by name. */
export const SENSOR_STORIES: Readonly<Record<string, Story>> = {
	sending,
	devices,
	sensorSettings,
	controls,
	alarms,
	edits,
	transfers,
	imports,
	replays,
	purging,
	adminChanges,
};
