import type { BenchContext, Metric } from "../../benchmark.ts";
import { cpuUsedUs, type ProcessUsage, treeUsage } from "../../process-tree.ts";
import { SensoctoServer } from "../../sensocto-server.ts";
import { interleave, spreadOf } from "../../statistics.ts";
import { LoadGenerator } from "../load-generator.ts";
import { sensocto } from "../subjects.ts";

const PUBLISHERS = 200;
const PACE = { mode: "rate", amount: 10 * PUBLISHERS, warmMs: 2_000, measureMs: 5_000 } as const;

/**
 * Measures devices that ignore `backpressure_config` and send each sample at 10 Hz on their own connection. Returns the
 * CPU time that the server saves when their one viewer does not subscribe to them.
 */
export async function unpacedDevices({ log, repeats, root }: BenchContext): Promise<Record<string, Metric>> {
	const server = await SensoctoServer.start(root, { RATE_LIMIT: "0", HOST_SENSOR: "false" });
	const generator = LoadGenerator.build(root);
	const cores = async (attention: "view" | "none"): Promise<number> => {
		const plan = sensocto({ publishers: PUBLISHERS, viewers: 1, messageBytes: 200, attention }, server.port);
		let before: ProcessUsage[] = [];
		let usedUs = 0;
		const { seconds } = await generator.run(plan, server.port, PACE, {
			measuring: () => {
				before = treeUsage(server.pid);
			},
			measured: () => {
				usedUs = cpuUsedUs(before, treeUsage(server.pid));
			},
		});
		log(`unpaced devices, attention ${attention}: ${(usedUs / seconds / 1e6).toFixed(3)} of a core`);
		return usedUs / seconds / 1e6;
	};
	try {
		for (const attention of ["view", "none"] as const) await cores(attention);
		const { unwatched, watched } = await interleave(
			{ watched: () => cores("view"), unwatched: () => cores("none") },
			repeats,
		);
		const saved = unwatched.map((core, turn) => 100 * (1 - core / watched[turn]!));
		return {
			"unpaced devices: CPU time saved": spreadOf(saved, "%"),
			"unpaced devices: watched": spreadOf(watched, "of a core"),
			"unpaced devices: unwatched": spreadOf(unwatched, "of a core"),
		};
	} finally {
		await server.stop();
		generator.remove();
	}
}
