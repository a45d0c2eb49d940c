import { loadAutomerge } from "@sensocto/room-doc";
import { expect, it, onTestFinished } from "vitest";
import { DEFAULT_MODE } from "../harness/access-fixture.ts";
import { Listener } from "../harness/access-model/listener.ts";
import { Runner } from "../harness/access-model/runner.ts";
import { READERS, WITHIN, World } from "../harness/access-model/world.ts";
import { oneServer } from "../harness/deployments.ts";

/** Each stop, its end, and the people who get its buffer. Bob is in the stopped room. Gil sees the other one only live. */
const STOPS = [
	["pause", "resume", ["ann", "host", "gil"]],
	["delete the room", "restore the room", ["ann", "host", "gil"]],
	["withdraw", "share", ["ann", "host", "gil"]],
	["make private", "make visible to rooms", ["ann"]],
] as const;

it("delivers a buffered stop only to those whom the reference model allows, with consecutive numbers", async () => {
	await loadAutomerge();
	const rig = await oneServer({ ...DEFAULT_MODE, MQTT_PORT: "0" });
	onTestFinished(() => rig.dispose());
	const world = await World.create(rig);
	const runner = new Runner(world);
	const id = world.idOf("ann");
	const step = async (operation, index = 0, name = "host") =>
		expect(await runner.step(operation, { name, sensor: "ann", index }), operation).toBe(true);
	await step("show history to hosts", 1);
	for (const [index, name] of ["bob", "gil"].entries()) {
		await step("join", index, name);
		await step("join", index, "ann");
		await step("share", index);
	}
	await world.as("ann").feed(id, { time: Date.now(), buffered: 0, rr: 800 });

	for (const [stop, resume, receivers] of STOPS) {
		await step(stop);
		const buffer = { time: Date.now() - 1, buffered: world.markers.sample("ann", "buffered"), rr: 801 };
		await step("write a note", 1);
		await step(resume);
		const listeners = new Map<string, Listener>();
		for (const name of READERS) {
			const listener = await Listener.open(world, world.as(name));
			listener.allow(name);
			await listener.subscribe();
			listeners.set(name, listener);
		}
		const framesOf = (name, signal) =>
			listeners
				.get(name)
				.payloads("sensor_batch")
				.flatMap(({ columns }) => columns?.[id]?.[signal] ?? []);
		const receives = (name, signal, value) =>
			expect
				.poll(() => framesOf(name, signal).flatMap(({ v }) => v), { ...WITHIN, message: `${stop}: ${name}` })
				.toContain(value);

		await world.as("ann").feed(id, buffer);
		for (const name of receivers) await receives(name, "buffered", buffer.buffered);
		await receives("ann", "rr", 801);
		await world.as("ann").feed(id, { time: buffer.time + 1, rr: 802 });
		await receives("ann", "rr", 802);
		expect(framesOf("ann", "rr").map(({ seq }) => seq)).toEqual([0, 1]);

		await world.feed();
		for (const [name, listener] of listeners) {
			listener.allow(name);
			await listener.receivesLatest(["ann"]);
			await listener.close();
			expect(listener.leaks(), `${stop}: ${name}`).toEqual([]);
		}
	}
	await runner.close();
}, 600_000);
