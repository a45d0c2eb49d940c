import { type SeededRng, withSeed } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { loadAutomerge } from "./index.ts";
import { sampleAnnotation } from "./testing/sample-annotation.ts";
import { TestNetwork } from "./testing/test-network.ts";

await loadAutomerge();

/** Number of random runs. The environment variable CONVERGENCE_RUNS overrides it. */
const RUNS = Number(process.env.CONVERGENCE_RUNS ?? 6);

/** Timeout per run on a busy machine, in ms. */
const RUN_MS = 20_000;

const OPERATIONS = 100;
const FAULTS = { lost: 0.2, doubled: 0.1, delayMs: 50 };

function run(rng: SeededRng, isStar: boolean): void {
	const network = new TestNetwork(rng, FAULTS, { isStar });
	const [owner, ...others] = network.peers;
	const added = new Set<string>();
	const removed = new Set<string>();
	for (let step = 0; step < OPERATIONS; step++) {
		const peer = rng.pick(network.peers);
		const { doc } = peer;
		const existing = Object.keys(doc.state.annotations);
		const kind = rng.next();
		if (kind < 0.4 || existing.length === 0) {
			doc.putAnnotation(sampleAnnotation(`a${step}`));
			added.add(`a${step}`);
		} else if (kind < 0.5) {
			const id = rng.pick(existing);
			doc.removeAnnotation(id);
			removed.add(id);
		} else if (kind < 0.7) doc.set(["annotations", rng.pick(existing), "data", "text"], `changed ${step}`);
		else if (kind < 0.8)
			doc.putItem("media", {
				id: `i${step % 8}`,
				kind: "audio",
				source: "",
				title: "",
				duration_ms: null,
				start_ms: 0,
			});
		else if (kind < 0.85) doc.reorder("media", rng.shuffle(Object.keys(doc.state.media.items)));
		else
			doc.setPlayer(
				"media",
				{ state: "playing", item_id: null, position_ms: step, server_time_ms: 0, revision: step },
				null,
			);
		if (rng.chance(0.03)) owner!.doc.closeEpoch();
		if (rng.chance(0.02)) rng.pick(others).isOnline = false;
		if (rng.chance(0.04)) for (const other of others) other.isOnline = true;
		if (rng.chance(0.02)) network.compact(rng.pick(network.peers));
		if (rng.chance(0.02)) network.start(rng.pick(network.peers));
		if (step % 20 === 19) network.beat();
		network.pass(rng.next() * 40);
	}
	for (const peer of network.peers) peer.isOnline = true;
	network.settle();
	for (const { doc } of others) expect(doc.state).toEqual(owner!.doc.state);
	const remaining = [...added].filter((id) => !removed.has(id));
	expect(Object.keys(owner!.doc.state.annotations)).toEqual(remaining.sort());
}

describe("RoomDoc on a network that loses, duplicates and reorders frames", () => {
	it(`converges without losing or resurrecting annotations across epochs, outages and restarts (${RUNS} runs)`, {
		timeout: RUNS * RUN_MS,
	}, async () => {
		for (let seed = 1; seed <= RUNS; seed++) await withSeed((rng) => run(rng, seed % 2 === 0), seed);
	});
});
