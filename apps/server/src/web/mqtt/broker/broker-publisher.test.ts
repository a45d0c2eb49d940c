import { attributeType } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { ANONYMOUS } from "../../../policy/identity.ts";
import type { LiveValues, Subscriber } from "../../live-values/live-values.ts";
import { BrokerPublisher } from "./broker-publisher.ts";
import type { Pace } from "./discovery.ts";

/** Opens one connection to a broker. */
function connect(clock: FakeClock, paces: Map<string, Pace>) {
	const messages: { expire_after?: number; value?: number }[] = [];
	let subscriber: Subscriber;
	const publisher = new BrokerPublisher({
		clock,
		paces,
		identity: ANONYMOUS,
		published: ["freezer"],
		discoveryPrefix: "homeassistant",
		bufferedBytes: () => 0,
		failed: () => {},
		publish: (_, payload) => messages.push(JSON.parse(payload)),
		liveValues(given) {
			subscriber = given;
			return { sees: () => true } as unknown as LiveValues;
		},
	});
	function deliver(timestamp: number, isPast = false): void {
		const names = { sensorId: "freezer", sensorName: "Freezer", attributeId: "temp", attributeName: null };
		const samples = [{ timestamp, value: -18 }];
		subscriber.receive([
			{ ...names, type: attributeType("temperature")!, intervalMs: 1_000, isPast, samples },
		]);
	}
	return {
		deliver,
		publisher,
		expiries: () => messages.flatMap(({ expire_after }) => expire_after ?? []),
		values: () => messages.flatMap(({ value }) => value ?? []),
	};
}

it("announces a silent measurement with its expiry after a reconnect, and does not learn from the outage", async () => {
	const clock = new FakeClock();
	const paces = new Map<string, Pace>();
	const first = connect(clock, paces);
	for (let k = 0; k < 10; k++) {
		await clock.advance(1_000);
		first.deliver(clock.now());
	}
	expect(first.expiries()).toEqual([604_800, 120]);

	const lastAt = clock.now();
	await clock.advance(3_600_000);
	const second = connect(clock, paces);
	second.deliver(lastAt, true);
	second.publisher.repeatAnnouncements();
	await clock.advance(5_000);
	expect([second.expiries(), second.values()]).toEqual([[120, 120], []]);
	second.deliver(clock.now());
	expect(second.expiries()).toEqual([120, 120]);
});

it("gives an old value an expiry after a restart, and does not publish it as current", async () => {
	const clock = new FakeClock();
	const { deliver, expiries, publisher, values } = connect(clock, new Map());
	deliver(clock.now() - 3_600_000, true);
	publisher.repeatAnnouncements();
	await clock.advance(5_000);
	expect([expiries(), values()]).toEqual([[604_800, 604_800], []]);
});
