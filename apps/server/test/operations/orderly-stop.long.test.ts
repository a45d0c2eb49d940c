import { SensoctoSocket } from "@sensocto/client";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CrashRig } from "../harness/crash-rig.ts";
import { DurableWriter } from "../harness/durable-writer.ts";
import { PlainWriter } from "../harness/plain-writer.ts";
import { differences, rowDifferences } from "../harness/stored-samples.ts";

/** Timeout for a graceful shutdown on a busy machine, in ms. */
const STOP_MS = 60_000;

/** How far the devices' clocks are ahead, in ms. Old samples alone would not prove a slow clock. */
const AHEAD_MS = 3_600_000;
/** Tolerance in ms for sample times that run ahead during continuous sending, and for delays on a busy machine. */
const TOLERANCE_MS = 60_000;

describe("SIGTERM", () => {
	let rig: CrashRig;
	const closeCodes: number[] = [];
	let writers: (DurableWriter | PlainWriter)[];
	let exit: { code: number | null };

	beforeAll(async () => {
		rig = await CrashRig.create();
		await rig.start();
		const sockets = [new SensoctoSocket(rig.url), new SensoctoSocket(rig.url)];
		for (const socket of sockets) {
			socket.onState((state, { code }) => {
				if (state !== "waiting") return;
				closeCodes.push(code ?? 0);
				void socket.close();
			});
			socket.connect();
		}
		const startMs = Date.now() + AHEAD_MS;
		writers = [0, 1].flatMap((index) => [
			new DurableWriter(sockets[index]!, `durable:${index}`, startMs),
			new PlainWriter(sockets[index]!, `plain:${index}`, startMs),
		]);
		await Promise.all(writers.map((writer) => writer.open()));
		for (let batch = 0; batch < 40; batch += 1) for (const writer of writers) writer.write();
		await Promise.all(writers.map((writer) => writer.accepted()));
		exit = await rig.server.process.stop(STOP_MS);
	});
	afterAll(() => rig.dispose());

	it("closes every socket with 1012", () => {
		expect(closeCodes).toEqual([1012, 1012]);
	});

	it("exits with code 0 and stops the embedded database", () => {
		expect(exit).toEqual({ code: 0, signal: null });
		expect(rig.databasePid).toBeUndefined();
	});

	it("stores every accepted sample once", async () => {
		await rig.start();
		const found = await Promise.all(writers.map((writer) => differences(rig.server, writer)));
		expect(found.flat()).toEqual([]);
		expect(await rowDifferences(rig, writers)).toEqual([]);
	});

	it("stores each chunk's arrival time and the device's clock offset", async () => {
		const [seen] = await rig.query<{ chunks: number; stamped: number; arrivals: number; offsets: number }>(`
			select count(*)::int as chunks, count(arrived_at)::int as stamped,
				count(*) filter (where arrived_at between now() - interval '5 minutes' and now())::int as arrivals,
				count(*) filter (where offset_ms between ${-AHEAD_MS - TOLERANCE_MS} and ${-AHEAD_MS + TOLERANCE_MS})::int as offsets
			from sensor_attribute_chunks`);
		expect(seen!.chunks).toBeGreaterThan(0);
		expect(seen).toEqual({
			chunks: seen!.chunks,
			stamped: seen!.chunks,
			arrivals: seen!.chunks,
			offsets: seen!.chunks,
		});
	});
});
