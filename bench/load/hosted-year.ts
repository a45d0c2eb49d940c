import { join } from "node:path";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import pg from "pg";
import type { DatabaseAccess } from "../../apps/server/src/infrastructure/database/database.ts";
import { silentLogger } from "../../apps/server/src/infrastructure/database/temporary-database.ts";
import { HistoryMaintenance } from "../../apps/server/src/storage/history/hours/maintenance.ts";
import { embeddedConnection, queryDatabase } from "../../apps/server/test/harness/query-database.ts";
import { SensoctoServer } from "../sensocto-server.ts";

export const PEOPLE = 100;
export const DAYS = 365;
const ROOM_SIZE = 10;
/** Number of groups that are added concurrently, so that one is ingested while another waits for the database. */
const CONCURRENT_GROUPS = 2;
/** The name of the one person who has samples for all sessions. */
export const VETERAN = "1-0";
/** Number of days whose sessions have samples, for the other people. It is also the size of one upload. */
const SAMPLED_DAYS = 7;
const SESSION_MS = 10 * MINUTE_MS;
const PHASE = { name: "Paced breathing", duration_s: SESSION_MS / 1_000, paced: true };
const STORED_PHASES = JSON.stringify([{ ...PHASE, pacer_rate: { min: 6, max: 6 } }]);

interface NewRoom {
	readonly id: string;
	readonly join_code: string;
	readonly owner_id: string;
}

/** A server on which one host has {@link PEOPLE} people, with a year of weekly sessions and daily practice. */
export class HostedYear {
	readonly #server: SensoctoServer;
	/** The starts of the last practice and of the last group session, in ms. */
	readonly #last = { practice: Date.now() - HOUR_MS, group: Date.now() - 2 * HOUR_MS };
	/** The statements that store the sessions. */
	readonly #inserts: string[] = [];

	private constructor(server: SensoctoServer) {
		this.#server = server;
	}

	static async start(root: string, log: (line: string) => void): Promise<HostedYear> {
		// As with `npm start`, a new thread does not compile its modules again.
		const NODE_COMPILE_CACHE = join(root, "node_modules", ".cache", "sensocto");
		const settings = { HOST_SENSOR: "false", RATE_LIMIT: "0", NODE_COMPILE_CACHE };
		const year = new HostedYear(await SensoctoServer.start(root, settings));
		try {
			const waiting = Array.from({ length: PEOPLE / ROOM_SIZE }, (_, index) => index + 1).values();
			const addGroups = async (): Promise<void> => {
				for (const number of waiting) await year.#addGroup(number);
			};
			await Promise.all(Array.from({ length: CONCURRENT_GROUPS }, addGroups));
			await year.#query([...year.#inserts, "analyze recordings"].join(";"));
			log(`stored the sessions of ${PEOPLE} people`);
		} catch (error) {
			await year.stop();
			throw error;
		}
		return year;
	}

	/** Sends a GET request as the host, who is the local user. */
	asHost<Body>(path: string): Promise<Body> {
		return this.#send(undefined, "GET", path);
	}

	/** Adds the rooms and sessions of other hosts, and restarts the server so that it loads them. */
	async addOtherRooms(count: number): Promise<void> {
		await this.#query(`
			with host as (
				insert into users (id, name, email)
				select gen_random_uuid(), 'Host ' || n, 'host' || n || '@example.org' from generate_series(1, ${count}) n
				returning id
			), room as (
				insert into rooms (id, name, owner_id, join_code)
				select gen_random_uuid(), 'Other', id, upper(left(md5(id::text), 12)) from host
				returning id, owner_id
			)
			insert into recordings (id, owner_id, room_id, name, from_at, to_at, sensors, phases)
			select gen_random_uuid(), owner_id, id, 'Week', now() - make_interval(weeks => n),
				now() - make_interval(weeks => n, mins => -10), jsonb_build_array('belt-' || id), '${STORED_PHASES}'
			from room, generate_series(1, 10) n`);
		await this.#query("analyze recordings");
		await this.#server.restart();
		await this.#mergeHours();
	}

	stop(): Promise<void> {
		return this.#server.stop();
	}

	/** Merges the uploaded hours now, as the server would over some minutes. Merging discards their stored results. */
	async #mergeHours(): Promise<void> {
		const pool = new pg.Pool(embeddedConnection(this.#server.dataDir));
		const database = { get: () => ({ pool }) as DatabaseAccess };
		const retention = { waveform: 0, scalar: 0, rollup: 0 };
		const maintenance = new HistoryMaintenance({
			database,
			clock: systemClock,
			logger: silentLogger,
			waiting: () => 0,
			retention,
		});
		await maintenance.runOnce().finally(() => pool.end());
	}

	async #addGroup(number: number): Promise<void> {
		const body = { name: `Group ${number}` };
		const { room } = await this.#send<{ room: NewRoom }>(undefined, "POST", "/api/rooms", body);
		const belts = await Promise.all(
			Array.from({ length: ROOM_SIZE }, (_, seat) => this.#addPerson(`${number}-${seat}`, room)),
		);
		this.#addSessions(room.id, room.owner_id, belts, this.#last.group, 7);
	}

	/** Returns the id of the sensor that the person wears in the group. */
	async #addPerson(name: string, room: NewRoom): Promise<string> {
		const { token } = await this.#send<{ token: string }>(undefined, "POST", "/api/auth/guest", { name });
		await this.#send(token, "POST", "/api/rooms/join", { code: room.join_code });
		await this.#send(token, "PUT", `/api/rooms/${room.id}/practice`);
		const { session } = await this.#send<{ session: { id: string; room_id: string } }>(
			token,
			"POST",
			"/api/practice",
			{ name: "Practice", plan: [PHASE] },
		);
		await this.#send(token, "DELETE", `/api/rooms/${session.room_id}/sessions/${session.id}`);
		const phone = await this.#addSensor(token, `home-${name}`, session.room_id, this.#last.practice, 1);
		this.#addSessions(session.room_id, null, [phone], this.#last.practice, 1);
		return this.#addSensor(token, `belt-${name}`, room.id, this.#last.group, 7);
	}

	async #addSensor(
		token: string,
		id: string,
		roomId: string,
		lastMs: number,
		everyDays: number,
	): Promise<string> {
		let lines: string[] = [];
		for (let day = (id.endsWith(`-${VETERAN}`) ? DAYS : SAMPLED_DAYS) - 1; day >= 0; day--) {
			if (day % everyDays === 0) lines.push(...beatsFrom(lastMs - day * DAY_MS));
			if (day % SAMPLED_DAYS > 0) continue;
			await this.#send(token, "POST", `/api/sensors/${id}/data`, ["time,rr", ...lines].join("\n"));
			lines = [];
		}
		// Without a current sample, the old ones would look like a device clock that is behind.
		await this.#send(token, "POST", `/api/sensors/${id}/data`, `time,battery\n${Date.now()},90`);
		await this.#send(token, "POST", `/api/rooms/${roomId}/sensors/${id}`, { history: "all" });
		const { sensor } = await this.#send<{ sensor: { sensor_id: string } }>(
			token,
			"GET",
			`/api/sensors/${id}`,
		);
		return sensor.sensor_id;
	}

	#addSessions(
		roomId: string,
		hostId: string | null,
		sensors: readonly string[],
		lastMs: number,
		everyDays: number,
	): void {
		const offsets = Object.fromEntries(sensors.map((id) => [id, 0]));
		this.#inserts.push(`
			insert into recordings (id, owner_id, room_id, name, from_at, to_at, sensors, phases, clock_offsets)
			select gen_random_uuid(), ${hostId && `'${hostId}'`}, '${roomId}', 'Session', to_timestamp(ms / 1000.0),
				to_timestamp((ms + ${SESSION_MS}) / 1000.0), '${JSON.stringify(sensors)}', '${STORED_PHASES}',
				'${JSON.stringify(offsets)}'
			from generate_series(${lastMs}, ${lastMs - (DAYS - 1) * DAY_MS}, ${-everyDays * DAY_MS}) ms`);
	}

	#query(text: string): Promise<unknown> {
		return queryDatabase(this.#server.dataDir, text);
	}

	async #send<Body>(
		token: string | undefined,
		method: string,
		path: string,
		body?: object | string,
	): Promise<Body> {
		const isCsv = typeof body === "string";
		const headers = new Headers();
		if (token !== undefined) headers.set("authorization", `Bearer ${token}`);
		if (body !== undefined) headers.set("content-type", isCsv ? "text/csv" : "application/json");
		const init = { method, headers, body: isCsv ? body : (JSON.stringify(body) ?? null) };
		const response = await fetch(`http://127.0.0.1:${this.#server.port}${path}`, init);
		if (!response.ok) throw new Error(`${method} ${path}: ${await response.text()}`);
		return (await response.json()) as Body;
	}
}

/** Returns the CSV lines of one session's beats, which follow 6 breaths per minute. */
function beatsFrom(startMs: number): string[] {
	const lines: string[] = [];
	for (let ms = 0; ms < SESSION_MS;) {
		const interval = Math.round(900 + 70 * Math.sin((2 * Math.PI * ms) / 10_000) + 15 * Math.sin(ms / 1_100));
		ms += interval;
		lines.push(`${startMs + ms},${interval}`);
	}
	return lines;
}
