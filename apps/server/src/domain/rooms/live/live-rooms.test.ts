import { ListenerSet, roomTopic } from "@sensocto/protocol";
import { Ref, Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { afterEach, describe, expect, it } from "vitest";
import { LocalBus } from "../../../infrastructure/cluster/local-bus.ts";
import { LocalOwners } from "../../../infrastructure/cluster/local-owners.ts";
import { Room, type RoomListener } from "../room.ts";
import { MediaSurface } from "../surfaces/media/media-surface.ts";
import { pacer } from "../surfaces/pacer/pacer-surface.ts";
import { LiveRooms } from "./live-rooms.ts";
import type { Attendee, RoomHandle } from "./room-handle.ts";
import type { SavedStates } from "./saved-states.ts";

const ANN = { id: "ann", name: "Ann", mayForce: true };

/** A client that records the events it receives. */
class Page implements Attendee {
	readonly person = { id: ANN.id, name: ANN.name };
	readonly pushes: [event: string, payload: unknown][] = [];
	readonly handle: RoomHandle;
	hasEnded = false;

	constructor(handle: RoomHandle) {
		this.handle = handle;
		handle.enter(this);
	}

	push(event: string, json: string): void {
		this.pushes.push([event, JSON.parse(json)]);
	}

	ended(): void {
		this.hasEnded = true;
		this.handle.leave();
	}

	get events(): string[] {
		return this.pushes.map(([event]) => event);
	}
}

let supervisor: Supervisor | undefined;
afterEach(() => supervisor?.stop());

async function start(surfaces = {}, flush = async () => true, isShared = false) {
	const saved: Record<string, object> = {};
	const clock = new FakeClock();
	const running = new Supervisor("rooms", { strategy: "one_for_one", clock });
	supervisor = running;
	await running.start();
	const ref = new Ref<Supervisor>();
	Ref.attach(ref, running);
	const listeners = new Set<RoomListener>();
	const [bus, owners] = [new LocalBus(), new LocalOwners()];
	const live = new LiveRooms({
		renames: new ListenerSet(),
		bus,
		clock,
		owners,
		supervisor: ref,
		documents: {
			has: async () => false,
			isInUse: async () => false,
			call: async () => {},
			callIfRunning: async () => {},
		},
		isShared: () => isShared,
		files: { drop: async () => {} },
		savedStates: {
			read: async () => ({ ...saved }),
			keep: (_room: string, surface: string, state: () => object) => {
				saved[surface] = state();
			},
			flush,
		} as unknown as SavedStates,
		store: {
			get: () => room,
			onChange: (listener) => {
				listeners.add(listener);
				return () => listeners.delete(listener);
			},
		},
		surfaces: {
			...surfaces,
			media: {
				open: (context, state) => new MediaSurface(context, state),
				isOn: ({ details }) => details.media_playback_enabled,
			},
		},
	});
	live.start({ defer: () => () => {} } as never);
	const room = new Room({
		id: "choir",
		ownerId: ANN.id,
		joinCode: "",
		details: { media_playback_enabled: true } as never,
		createdAt: new Date(0),
	});
	return {
		bus,
		clock,
		live,
		owners,
		room,
		enter: async () => new Page(await live.open(room)),
		happened: (event: Parameters<RoomListener>[1]) => {
			for (const listener of listeners) listener(room, event);
		},
		isLive: async () => (await owners.find(roomTopic(room.id))) !== undefined,
		supervise: (by: Supervisor | undefined) => Ref.attach(ref, by),
		running: () => running.tree().children?.length,
	};
}

describe("a live room", () => {
	it("lets the server start its pacer before anyone has joined", async () => {
		const { enter, live, room } = await start({ pacer });
		await live.pace(room, { do: "start", rate: 5 });
		await expect(live.pace(room, { do: "start", rate: 0 })).rejects.toMatchObject({
			code: "validation_failed",
		});
		expect((await enter()).pushes[1]).toMatchObject(["pacer", { rate: 5, run: { phase: 0 } }]);
	});

	it("confirms no change of the pacer before it is stored", async () => {
		const write = Promise.withResolvers<boolean>();
		const { clock, enter, live, room } = await start({ pacer }, () => write.promise);
		const { handle } = await enter();
		let confirmed = 0;
		const changes = [
			live.pace(room, { do: "start", rate: 5 }),
			live.pace(room, { do: "start", rate: 6 }),
			handle.request("pacer", { do: "stop" }, ANN),
		].map((change) => Promise.resolve(change).then(() => confirmed++));
		await clock.advance(100);
		expect(confirmed).toBe(0);
		write.resolve(true);
		await Promise.all(changes);
	});

	it("starts once for concurrent joins, and sends each client a snapshot before updates", async () => {
		const { clock, enter, running } = await start();
		const [first, second] = await Promise.all([enter(), enter()]);
		expect(running()).toBe(1);
		for (const page of [first, second]) expect(page.events).toEqual(["people", "media"]);
		expect(second.pushes[0]).toMatchObject(["people", { full: true, people: [{ id: "ann", sessions: 2 }] }]);
		await first.handle.request("look", { panel: "hrv" }, ANN);
		await clock.advance(100);
		for (const page of [first, second])
			expect(page.pushes.at(-1)).toMatchObject(["people", { people: [{ panel: "hrv", sessions: 2 }] }]);
		expect(await first.handle.request("fly", {}, ANN)).toBeUndefined();
	});

	it("sends presence updates less often when it is crowded", async () => {
		const { clock, enter } = await start();
		const pages = await Promise.all(Array.from({ length: 500 }, enter));
		const updates = () => pages[0]!.events.filter((event) => event === "people").length;
		await clock.advance(1_000);
		const before = updates();
		for (let n = 0; n < 100; n++) {
			await pages[n]!.handle.request("look", { panel: `${n}` }, ANN);
			await clock.advance(100);
		}
		expect(updates() - before).toBeLessThanOrEqual(10_000 / 500);
		expect(pages[0]!.pushes.at(-1)).toMatchObject(["people", { people: [{ sessions: 500 }] }]);
	});

	it("sends pending presence changes once, together with the next surface update", async () => {
		const { clock, enter } = await start();
		const page = await enter();
		await clock.advance(100);
		const { length } = page.pushes;
		await page.handle.request("look", { panel: "media" }, ANN);
		expect(page.pushes).toHaveLength(length);
		await page.handle.request("media", { do: "add", url: "https://youtu.be/dQw4w9WgXcQ" }, ANN);
		expect(page.events.slice(length)).toEqual(["media", "people"]);
		await clock.advance(1_000);
		expect(page.pushes).toHaveLength(length + 2);
	});

	it("cannot be joined while its supervisor restarts, but can afterwards", async () => {
		const { enter, supervise } = await start();
		supervise(undefined);
		for (let n = 0; n < 2; n++) await expect(enter()).rejects.toMatchObject({ code: "unavailable" });
		supervise(supervisor);
		expect((await enter()).events).toEqual(["people", "media"]);
	});

	it("stops a minute after the last client leaves, and restarts for the next one", async () => {
		const { clock, enter, isLive, running } = await start();
		const page = await enter();
		await clock.advance(120_000);
		expect(await isLive()).toBe(true);
		page.handle.leave();
		await clock.advance(59_000);
		const back = await enter();
		await clock.advance(59_000);
		expect(await isLive()).toBe(true);
		back.handle.leave();
		await clock.advance(60_000);
		expect([await isLive(), running()]).toEqual([false, 0]);
		expect((await enter()).events).toEqual(["people", "media"]);
	});

	it.each([
		{ isShared: false, player: { state: "paused", position_ms: 605_000 } },
		{ isShared: true, player: { state: "playing", position_ms: 600_000 } },
	])("keeps its position after it was empty (shared: $isShared)", async ({ isShared, player }) => {
		const { clock, enter, isLive } = await start({}, async () => true, isShared);
		const { handle } = await enter();
		await handle.request("media", { do: "add", url: "https://example.org/talk.mp3" }, ANN);
		await handle.request("media", { do: "play" }, ANN);
		await handle.request("media", { do: "seek", position_ms: 600_000 }, ANN);
		await clock.advance(5_000);
		handle.leave();
		await clock.advance(3_600_000);
		expect(await isLive()).toBe(false);
		expect((await enter()).pushes[1]).toMatchObject(["media", { player }]);
	});

	it("applies role changes, and stops when its room is closed", async () => {
		const { clock, enter, happened, isLive, room } = await start();
		const page = await enter();
		await clock.advance(100);
		room.members.set(ANN.id, "viewer");
		happened({ kind: "promoted", personId: ANN.id });
		await clock.advance(100);
		expect(page.pushes.at(-1)).toMatchObject(["people", { people: [{ role: "viewer" }] }]);
		happened({ kind: "closed" });
		expect([page.hasEnded, await isLive()]).toEqual([true, false]);
		await expect(page.handle.request("time", {}, ANN)).rejects.toMatchObject({ code: "unavailable" });
	});

	it("ignores a replaced server, and makes its clients rejoin the new one", async () => {
		const { bus, enter, owners, room } = await start();
		const page = await enter();
		const epoch = (await owners.find(roomTopic(room.id)))!;
		const publish = (of: number) =>
			bus.publish(roomTopic(room.id), { epoch: of, event: "people", json: "{}" });
		const { length } = page.pushes;
		publish(epoch - 1);
		expect([page.pushes.length, page.hasEnded]).toEqual([length, false]);
		publish(epoch);
		expect(page.pushes).toHaveLength(length + 1);
		publish(epoch + 1);
		expect([page.pushes.length, page.hasEnded]).toEqual([length + 1, true]);
	});
});
