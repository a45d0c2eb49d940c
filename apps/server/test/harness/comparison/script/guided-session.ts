import { setTimeout as sleep } from "node:timers/promises";
import type { ComparedServer } from "../compared-server.ts";
import { guest, type Person, user } from "../people.ts";
import { RecordingChannel } from "../recording-channel.ts";
import type { RecordingClient } from "../recording-client.ts";
import { measurement } from "./channel-devices.ts";

const RHYTHM = { rate: 6, ratio: { inhale: 4, hold: 0, exhale: 6 } };
const PLAN = [
	{ name: "Baseline", duration_s: 35 },
	{ name: "Slow breathing", duration_s: 75, paced: true, rhythm: RHYTHM },
];
const SESSION_MS = 110_000;

/** The fraction by which the results of two live sessions may differ. */
const LIVE_TOLERANCE = 0.05;

/** A room with a host, a member and a guest. */
export interface Room {
	readonly id: string;
	readonly route: string;
	readonly host: Person;
	readonly member: Person;
	readonly visitor: Person;
}

/** Returns a room that is created in the first run. Its people's names start with `prefix`. */
export async function openRoom(local: RecordingClient, prefix: string): Promise<Room> {
	const { server } = local;
	const host = await user(local, `${prefix}Host`);
	const member = await user(local, `${prefix}Member`);
	const visitor = await guest(local, `${prefix}Guest`);
	const id = await server.once(`${prefix} room`, async () => {
		const { room } = await host.client.post("/api/rooms", { name: prefix, description: "Tuesdays" });
		await server.once(`${prefix} code`, async () => room.join_code);
		for (const { client } of [member, visitor])
			await client.post("/api/rooms/join", { code: room.join_code });
		return room.id;
	});
	return { id, route: `/api/rooms/${id}`, host, member, visitor };
}

/** Holds a session in the first run, and reads its report in both. */
export async function guidedSession(server: ComparedServer): Promise<void> {
	const room = await openRoom(server.client("session"), "Choir");
	const { host, member, route, visitor } = room;
	const id = await server.once("session", () => holdSession(room));
	const tolerance = server.run === 0 ? LIVE_TOLERANCE : 0;
	const read = async ({ client }: Person, path: string): Promise<void> =>
		client.record(`GET ${path}`, await client.read(path), tolerance);

	await read(host, `${route}/sessions`);
	await read(host, `/api/sessions/${id}`);
	await read(host, `/api/reports/${id}?only=people`);
	await read(host, `/api/reports/${id}/comparison?person=${member.id}`);
	await read(member, `/api/reports/${id}?only=people`);
	await read(member, "/api/sessions");
	await read(member, "/api/progress?limit=1");
	await read(member, `/api/progress?before=${new Date(0).toISOString()}`);
	await read(member, "/api/me/resonance");
	await read(visitor, `/api/reports/${id}?only=people`);
	await visitor.client.mayFail.get(`/api/reports/${id}?person=${member.id}`);
	if (server.run === 0) return;

	// The synchrony's time grid depends on when a session starts, so only one stored session gives equal results.
	await read(host, `/api/reports/${id}`);
	await read(member, `/api/reports/${id}`);
	const csv = `/api/reports/${id}/csv`;
	host.client.record(`GET ${csv}`, cellsByPosition(await host.client.read(csv)));
}

/** Splits a table without quoted commas, so that an appended column is a new field, and a moved one is a difference. */
function cellsByPosition(csv: string): object[] {
	const rows = csv.split("\r\n").map((line) => line.split(","));
	// Each release writes its own version.
	const versionColumn = rows[0]!.indexOf("version");
	const masked = (cell: string, column: number): string =>
		column === versionColumn ? cell.replace(/^\d+\.\d+\.\d+$/, "<version>") : cell;
	return rows.map((cells) => ({ ...cells.map(masked) }));
}

async function holdSession(room: Room): Promise<string> {
	const { host, member, route, visitor } = room;
	const belts = [await wearBelt(room, member, "member-belt"), await wearBelt(room, visitor, "guest-belt")];
	const stage = await RecordingChannel.join(host.client, `room:${room.id}`, { live: true }, host);
	for (const event of ["room_state", "media", "object3d", "pacer"]) await stage.expect(event);
	await stage.ask("time");

	const { session } = await host.client.post(`${route}/sessions`, { name: "Week 1", plan: PLAN });
	const startMs = Date.parse(session.from);
	await stage.expect("session");
	await member.client.mayFail.post(`${route}/sessions`, { name: "Mine", plan: PLAN });
	await host.client.post(`${route}/annotations`, {
		at: startMs + 1_000,
		data: { text: "Everyone is seated" },
	});
	// The server annotates the first phase in the background, so the two pushes have no fixed order.
	await stage.expect("annotation_added", "Baseline");
	await stage.expect("annotation_added", "Everyone is seated");
	await stage.close();
	await Promise.all(belts.map((belt, index) => breathe(belt, startMs, 13 + 3 * index)));
	await host.client.outcome("PATCH", `${route}/sessions/${session.id}`, { ended: true });
	await Promise.all(belts.map((channel) => channel.close()));
	return session.id;
}

async function wearBelt({ route }: Room, person: Person, id: string): Promise<RecordingChannel> {
	const attributes = { rr: {}, respiration: { sampling_rate: 10 } };
	const belt = await RecordingChannel.join(person.client, `sensor:${id}`, { attributes }, person);
	await belt.push("measurement", measurement("battery", 90, Date.now()));
	await person.client.post(`${route}/sensors/${id}`);
	return belt;
}

/** Sends beats and breaths as they occur. Their times count from the session's start, so both releases get the same ones. */
async function breathe(belt: RecordingChannel, startMs: number, restingRate: number): Promise<void> {
	let turns = 0;
	let beatMs = 450;
	let intervalMs = 850;
	let due: object[] = [];
	for (let ms = 50; ms < SESSION_MS; ms += 100) {
		const isPaced = ms >= 1_000 * PLAN[0]!.duration_s;
		turns += (isPaced ? RHYTHM.rate : restingRate) / 600;
		const chest = Math.sin(2 * Math.PI * turns);
		if (beatMs <= ms) {
			due.push(measurement("rr", intervalMs, startMs + beatMs));
			intervalMs = Math.round(880 - (isPaced ? 90 : 25) * chest + 10 * Math.sin(ms / 3_100));
			beatMs += intervalMs;
		}
		due.push(measurement("respiration", Math.round(500 + 300 * chest), startMs + ms));
		const waitMs = startMs + ms - Date.now();
		if (ms % 500 !== 450 || waitMs < 0) continue;
		await sleep(waitMs);
		await belt.pushUnrecorded("measurements_batch", due);
		due = [];
	}
	await belt.pushUnrecorded("measurements_batch", due);
}
