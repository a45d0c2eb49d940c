import { HOUR_MS } from "@sensocto/protocol";
import type { FinishedPractice, GuidedSession } from "@sensocto/protocol/schemas";
import { type SeededRng, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { PracticeOutbox } from "../../../web/src/features/outbox/practice-outbox.ts";
import type { PracticeRecorder } from "../../../web/src/features/outbox/practice-recorder.ts";
import { MemoryStore } from "../../../web/src/features/outbox/practice-store.ts";
import type { Contact } from "../../../web/src/features/outbox/true-start.ts";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

const STEPS = Number(process.env.OUTBOX_STEPS ?? 250);
const SIGNAL = { attribute_id: "count", attribute_type: "numeric", sampling_rate: 1 };
const PLAN = [{ name: "Breathing", duration_s: 600, paced: false }];

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
});
afterAll(() => server?.stop());

interface Tab {
	readonly outbox: PracticeOutbox;
	/** The person who was signed in when the page loaded. */
	readonly person: Caller;
	recorder?: PracticeRecorder | undefined;
}

/** What really happened in a practice. Each sample has a value of its own. */
interface Truth {
	readonly person: Caller;
	readonly fromMs: number;
	readonly samples: Map<number, number>;
}

/** One browser with two tabs, an unreliable network and an unreliable clock. It runs the code of the web UI. */
class Phone {
	readonly store = new MemoryStore();
	readonly tabs: Tab[];
	/** The last body that the server has received, by id. */
	readonly received = new Map<string, FinishedPractice>();
	/** The owner of the cookie, which all tabs share. */
	signedIn: Caller;
	clockErrorMs = 0;
	isOnline = true;
	lossRate = 0.3;
	/** The longest time that a reading of the server's clock took. */
	slowestMs = 0;
	readonly #rng: SeededRng;
	#contact: Contact | undefined;
	#loads = 0;

	constructor(rng: SeededRng, person: Caller) {
		this.#rng = rng;
		this.signedIn = person;
		this.tabs = [this.load(), this.load()];
	}

	load(): Tab {
		const [pageId, originMs] = [String(++this.#loads), Date.now()];
		const outbox = new PracticeOutbox({
			store: this.store,
			readClocks: () => ({
				pageId,
				monotonicMs: Date.now() - originMs,
				wallMs: Date.now() + this.clockErrorMs,
			}),
			contact: { get: () => this.#contact, set: (contact) => (this.#contact = contact) },
			server: {
				time: async () => {
					const { server_time_ms } = (await this.send("GET", "/api/time")).body;
					this.slowestMs = Math.max(this.slowestMs, Date.now() - server_time_ms);
					return server_time_ms;
				},
				put: async (id, practice) => {
					const { body, status } = await this.send("PUT", `/api/practice/${id}`, practice, () => {
						if (!this.received.has(id)) this.received.set(id, practice);
					});
					if (status !== 200) expect(body.message, body.message).toContain("belongs to another person");
					return status === 200 ? "stored" : { refusal: body.message };
				},
			},
		});
		return { outbox, person: this.signedIn };
	}

	async send(method: string, path: string, body?: object, onAccepted?: () => void) {
		if (!this.isOnline) throw new NetworkError();
		const answer = await this.signedIn.send(method, path, body);
		if (answer.status === 200) onAccepted?.();
		if (this.#rng.chance(this.lossRate)) throw new NetworkError();
		return answer;
	}
}

class NetworkError extends Error {}

function unlessNetwork(error: unknown): void {
	if (!(error instanceof NetworkError)) throw error;
}

/** Returns the times of the samples that a reader gets, by value. */
async function samplesOf(reader: Caller, sensorId: string): Promise<[value: number, timeMs: number][]> {
	const path = `/api/sensors/${sensorId}/attributes/count/history?from=0`;
	const { body, status } = await reader.send("GET", path);
	return status === 200 ? body.v.map((value: number, at: number) => [value, body.t0 + body.dt[at]]) : [];
}

it("stores each practice once, with its samples and times, for the right person and the right hosts", {
	timeout: 120_000 + STEPS * 500,
}, async () => {
	await withSeed(async (rng) => {
		const host = await Caller.user(server, "Host");
		const people = [await Caller.guest(server, "Gil"), await Caller.user(server, "Ann")];
		const room = await host.room(...people);
		for (const person of people) await person.ok("PUT", `${room.path}/practice`);
		const phone = new Phone(rng, people[0]!);
		const truths = new Map<string, Truth>();
		/** Each change of a person's sharing, which took effect between two times. */
		const changes = new Map(people.map((person) => [person, [] as { from: number; to: number }[]]));
		const announcements: (() => Promise<unknown>)[] = [];
		let count = 0;

		const deliver = ({ outbox, person }: Tab) => outbox.deliver(person.id, () => true).catch(unlessNetwork);
		const measure = async ({ recorder }: Tab) => {
			if (recorder === undefined) return;
			const [value, timeMs] = [++count, Date.now()];
			recorder.record(SIGNAL, value, 0);
			// The request lets time pass, so that the sample is before the end.
			await host.ok("GET", "/api/time");
			await expect.poll(Date.now, { interval: 1 }).toBeGreaterThan(timeMs + 1);
			await recorder.save();
			if (!recorder.isStopped) truths.get(recorder.id)!.samples.set(value, timeMs);
		};
		const start = async (tab: Tab) => {
			const [id, { outbox, person }] = [uuidV7(Date.now()), tab];
			const device = { id: "phone", name: "Phone" };
			truths.set(id, { person, fromMs: Date.now(), samples: new Map() });
			tab.recorder = outbox.start({
				id,
				personId: person.id,
				name: "Practice",
				device,
				phases: PLAN,
				feeling: {},
			});
			const body = { id, person_id: person.id, name: "Practice", plan: PLAN };
			announcements.push(() => phone.send("POST", "/api/practice", body).catch(unlessNetwork));
			await measure(tab);
		};
		const steps: Record<string, (tab: Tab) => unknown> = {
			start,
			measure,
			"measure again": measure,
			announce: () => announcements.splice(rng.int(0, announcements.length), 1)[0]?.(),
			pause: ({ recorder }) => recorder?.setPaused(rng.chance(0.5)),
			leave: ({ recorder }) => recorder?.finish(),
			deliver,
			"deliver from both tabs": () => Promise.all(phone.tabs.map(deliver)),
			reload: async (tab) => {
				const loaded = phone.load();
				phone.tabs[phone.tabs.indexOf(tab)] = loaded;
				loaded.recorder = await loaded.outbox.resume(loaded.person.id);
			},
			"change the network": () => (phone.isOnline = rng.chance(0.5)),
			"set the clock": () => (phone.clockErrorMs = rng.pick([0, 1, -1, 30, -9_000]) * HOUR_MS),
			"sign another person in": () => (phone.signedIn = rng.pick(people)),
			"pause or resume sharing": async ({ person }) => {
				const [own, from] = [changes.get(person)!, Date.now()];
				await person.ok("PATCH", `/api/me/rooms/${room.id}/sensors`, { paused: own.length % 2 === 0 });
				own.push({ from, to: Date.now() });
			},
		};
		for (let step = 0; step < STEPS; step++) await rng.pick(Object.values(steps))(rng.pick(phone.tabs));

		// No step sets this error, so a practice that is still running counts as abandoned.
		Object.assign(phone, { isOnline: true, lossRate: 0, clockErrorMs: 2 * HOUR_MS });
		for (const person of people) {
			phone.signedIn = person;
			const tab = phone.load();
			await deliver(tab);
			for (const announce of announcements) await announce();
			expect((await tab.outbox.list(person.id)).filter(({ state }) => state.kind !== "arrived")).toEqual([]);

			const own = [...truths].filter(([, truth]) => truth.person === person);
			const sessions: GuidedSession[] = (await person.ok("GET", "/api/sessions")).sessions;
			expect(sessions.map(({ id }) => id).sort()).toEqual(own.map(([id]) => id).sort());
			if (own.length === 0) continue;
			expect((await person.ok("GET", `/api/rooms/${sessions[0]!.room_id}/sessions`)).sessions).toEqual(
				sessions,
			);
			const sensorId = sessions[0]!.participants[0]!.sensors[0]!;
			const stored = await samplesOf(person, sensorId);
			const byNumber = (a: number, b: number) => a - b;
			expect(stored.map(([value]) => value).sort(byNumber)).toEqual(
				own.flatMap(([, { samples }]) => [...samples.keys()]).sort(byNumber),
			);

			const [storedAt, shared] = [new Map(stored), new Map(await samplesOf(host, sensorId))];
			const edges = changes.get(person)!;
			/** Undefined during a change. */
			const isSharedAt = (ms: number): boolean | undefined =>
				edges.some(({ from, to }) => from <= ms && ms <= to)
					? undefined
					: edges.filter(({ to }) => to < ms).length % 2 === 0;
			for (const [id, { fromMs, samples }] of own) {
				const { earliest_from } = phone.received.get(id)!;
				const { from, to } = sessions.find((session) => session.id === id)!;
				expect(to).not.toBeNull();
				if (earliest_from !== undefined) expect(Date.parse(earliest_from)).toBeLessThanOrEqual(fromMs + 2);
				else expect(Math.abs(Date.parse(from) - fromMs)).toBeLessThanOrEqual(phone.slowestMs + 20);
				const [start, end] = [Date.parse(from), Date.parse(to!)];
				const isOnAnother = sessions.some((each) => each.id !== id && each.from < to! && from < each.to!);
				const hasChange = edges.some((edge) => start < edge.from && edge.to < end);
				const hasClearEnds = isSharedAt(start) !== undefined && isSharedAt(end) !== undefined;
				const isCertain = earliest_from === undefined && !isOnAnother && hasClearEnds;
				for (const [value, measuredMs] of samples) {
					const timeMs = storedAt.get(value)!;
					expect(timeMs).toBeGreaterThanOrEqual(Date.parse(from));
					expect(timeMs).toBeLessThan(Date.parse(to!));
					// The host gets a practice whole or not at all. A guess or an overlap may withhold it, but reveals nothing.
					if (isCertain) expect(shared.has(value)).toBe(isSharedAt(start) && !hasChange);
					else if (shared.has(value)) expect(isSharedAt(earliest_from ? measuredMs : timeMs)).not.toBe(false);
				}
			}
		}
	});
});
