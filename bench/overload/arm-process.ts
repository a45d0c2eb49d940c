import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { MINUTE_MS } from "@sensocto/protocol";
import { type Losses, MIXES } from "./crowd.ts";
import { type Sample, takeSample, withCrowdedServer } from "./crowded-server.ts";
import { overrideLoad } from "./switches.ts";
import { type Limit, whileThrottled } from "./throttle.ts";

/** A period with one limit, which is measured in equal intervals. */
export interface Phase {
	readonly limit: Limit;
	readonly durationMs: number;
	readonly intervals: number;
}

/** The samples of each phase, and the losses of all. */
export interface ArmResult {
	readonly phases: readonly (readonly Sample[])[];
	readonly losses: Losses;
}

const SETTLE_MS = 4_000;

// One server with its crowd. It sends its need, receives the phases, and sends its result.
const [checkout, mix] = process.argv.slice(2) as [string, keyof typeof MIXES];
const abandoned = new AbortController();
process.on("disconnect", () => abandoned.abort());
const result = await withCrowdedServer(
	checkout,
	MIXES[mix],
	async (server, crowd, need): Promise<ArmResult> => {
		abandoned.signal.throwIfAborted();
		process.send!(need);
		const [plan] = (await once(process, "message", { signal: abandoned.signal })) as [Phase[]];
		const phases: Sample[][] = [];
		for (const { durationMs, intervals, limit } of plan) {
			const samples: Sample[] = [];
			const measure = async (): Promise<void> => {
				await sleep(SETTLE_MS);
				while (samples.length < intervals)
					samples.push(await takeSample(server, crowd, durationMs / intervals));
			};
			await whileThrottled(server.pid, limit, measure, durationMs + MINUTE_MS);
			phases.push(samples);
		}
		// This ends the pauses without the load level's delay.
		await overrideLoad(server.port, "normal");
		return { phases, losses: await crowd.finish() };
	},
);
process.send!(result, () => process.exit());
