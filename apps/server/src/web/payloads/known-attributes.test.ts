import { pino } from "pino";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { OwnerRows } from "../../domain/sensor-index/owner-rows.ts";
import { Ownership } from "../../domain/sensor-index/ownership.ts";
import { at, GRACE_MS, liveSensors, TestDevice } from "../../domain/sensors/testing/live-sensors.ts";
import { ANONYMOUS, type Identity } from "../../policy/identity.ts";
import { user } from "../../policy/testing/fixtures.ts";
import { knownAttributes } from "./known-attributes.ts";

describe("knownAttributes", () => {
	let live: Awaited<ReturnType<typeof liveSensors>>;
	beforeEach(async () => {
		live = await liveSensors();
	});
	afterEach(() => live.root.stop());

	/** Connects Ann's sensor `s`, which has declared `temperature` and sent two heart rates. */
	async function connect() {
		const { clock, join, registry } = live;
		const ownership = new Ownership({
			rows: new OwnerRows({ get: () => expect.unreachable("Lookups must not query the database.") }, clock),
			areIdsSecret: false,
			isShared: false,
			log: pino({ level: "silent" }),
			isKnown: (id) => registry.lookup(id) !== undefined,
			unownedVisibility: "public",
		});
		ownership.adopt({ id: "s", name: "s", type: "generic", provenance: "real" }, "ann", "public");
		const device = new TestDevice();
		const record = await join("s", device, {
			temperature: { attribute_id: "temperature", attribute_type: "temperature" },
		});
		record.sensor!.ingest([at("heartrate", 60, 1), at("heartrate", 62, 2)], 0);
		const lookUp = (name: string, sender: Identity = user("ann")) =>
			knownAttributes({ ownership, registry, idResolver: ownership.idResolver }, sender)("s", name);
		return { device, lookUp, record };
	}

	const HEART_RATE = { type: { type: "heartrate" }, unit: "bpm", last: { payload: 62, timestamp: 2 } };

	it("returns the type and last value of a live attribute", async () => {
		const { lookUp } = await connect();
		expect(lookUp("heartrate")).toMatchObject(HEART_RATE);
		expect(lookUp("temperature")).toMatchObject({ type: { type: "temperature" }, last: null });
		expect(lookUp("other")).toBeUndefined();
	});

	it("remembers the attributes of an offline sensor", async () => {
		const { device, lookUp, record } = await connect();
		live.sensors.get().detach(record, device);
		await live.clock.advance(GRACE_MS + 1);
		expect(lookUp("heartrate")).toMatchObject(HEART_RATE);
	});

	it("reveals nothing to a sender that may not feed the sensor", async () => {
		const { lookUp } = await connect();
		for (const sender of [user("bob"), ANONYMOUS]) expect(lookUp("heartrate", sender)).toBeUndefined();
	});
});
