import pino from "pino";
import { afterAll, beforeEach, expect, it } from "vitest";
import { startTemporaryDatabase } from "../../infrastructure/database/temporary-database.ts";
import { applyErasureRules } from "../../storage/erasure/erasure-rules.ts";
import { AnnouncementStore } from "./announcement-store.ts";
import { Announcements } from "./announcements.ts";
import { readDiscovery } from "./discovery.ts";

const CONFIG = "homeassistant/sensor/tank/level/config";

const log = pino({ level: "silent" });
const database = await startTemporaryDatabase();
const { pool } = database.get();
beforeEach(() => pool.query("delete from announcements"));
afterAll(() => database.stop());

async function node(access: Pick<typeof database, "get"> = database) {
	const announcements = new Announcements(() => {});
	const stored = new AnnouncementStore(announcements, access, log);
	const store = {
		load: (ids?: string[]) => stored.load(ids),
		save: () => stored.unsaved.flush(),
		find: () => announcements.find(() => true),
		release: (owner: string) => announcements.release(owner),
	};
	await store.load();
	return {
		store,
		reserve: (reservation) => announcements.reserve("ann", "ha", "boiler", reservation),
		reservation: () => announcements.reservation("ann", "ha", "boiler"),
		announce: (unit?: string) =>
			announcements.set(
				"ann",
				CONFIG,
				readDiscovery(CONFIG, unit ? { stat_t: "t", unit_of_meas: unit, name: "a\0" } : {}),
			),
		units: (owner = "ann") => announcements.on(owner, "t").map(({ signal }) => signal.unit),
	};
}

it("keeps a reservation across a restart, until its row is erased", async () => {
	const first = await node();
	first.reserve("a");
	await first.store.save();
	const restarted = await node();
	expect(restarted.reservation()).toEqual("a");
	await pool.query("delete from announcements where sensor_id = 'ha'");
	await restarted.store.load();
	expect(restarted.reservation()).toBeUndefined();
});

it("passes announcements, changes and removals on to a restarted server and to other nodes", async () => {
	const [first, other] = [await node(), await node()];
	for (const unit of ["cm", "mm", undefined]) {
		first.announce(unit);
		await first.store.save();
		await other.store.load(unit === "cm" ? undefined : other.store.find());
		for (const each of [other, await node()])
			expect([each.units(), each.units("bob")]).toEqual([unit ? [unit] : [], []]);
	}
});

it("keeps a change through a database outage and a reload", async () => {
	let isDown = false;
	const { announce, store, units } = await node({
		get: () => {
			if (isDown) throw new Error("down");
			return database.get();
		},
	});
	isDown = true;
	announce("cm");
	await expect(store.save()).rejects.toThrow("down");
	isDown = false;
	await store.load();
	expect(units()).toEqual(["cm"]);
	await store.save();
	expect((await node()).units()).toEqual(["cm"]);
});

it("forgets the announcements of a purged sensor, but not those of another owner", async () => {
	const announcements = new Announcements(() => {});
	const stored = new AnnouncementStore(announcements, database, log);
	for (const owner of [null, "ann"]) announcements.set(owner, CONFIG, readDiscovery(CONFIG, { stat_t: "t" }));
	await stored.unsaved.flush();
	await pool.query(
		"insert into sensors (id, external_id, name, sensor_type, provenance) values (gen_random_uuid(), 'tank', 'T', 'x', 'simulated')",
	);
	await applyErasureRules(pool, "sensor", ["tank"]);
	await stored.load(announcements.find(() => true));
	expect([null, "ann"].map((owner) => announcements.on(owner, "t").length)).toEqual([0, 1]);
});

it("forgets the announcements of an erased person", async () => {
	const { announce, store, units } = await node();
	announce("cm");
	await store.save();
	store.release("ann");
	await applyErasureRules(pool, "person", ["ann"]);
	expect([units(), (await node()).units()]).toEqual([[], []]);
});
