import { registerHooks } from "node:module";
import path from "node:path";
import { json } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import type { Traffic } from "./devices.ts";

/*
 * A program that sends traffic to the ingestion of the release in a directory, on a fake clock. It reads a list of
 * `Traffic`, and prints the `[time, value]` pairs that each leaves in the history.
 */

const RIG = "apps/server/src/web/devices/testing/channel-rig.ts";
const ownRig = new URL(`../../../../../${RIG}`, import.meta.url).href;
const fakeClock = new URL("../../../../../packages/testkit/src/fake-clock.ts", import.meta.url).href;
const releasedRig = pathToFileURL(path.join(process.argv[2]!, RIG)).href;

// Today's rig imports the modules of the release, so that both versions get the same calls.
registerHooks({
	resolve(specifier, context, next) {
		// The rest of the test kit needs development dependencies, which a release is installed without.
		if (specifier === "@sensocto/testkit") return next(fakeClock, context);
		return next(specifier, context.parentURL === ownRig ? { ...context, parentURL: releasedRig } : context);
	},
});

const { ChannelRig } = await import(ownRig);
const histories = [];
for (const { messages } of (await json(process.stdin)) as Traffic[]) {
	const rig = await ChannelRig.start();
	for (const { arrival, event, payload, reconnects } of messages) {
		rig.wait(arrival - rig.now);
		if (reconnects) rig.disconnect();
		// A refusal shows in the history.
		await (event === undefined ? rig.publish(payload) : rig.send(event, payload)).catch(() => {});
	}
	const history = new Map<number, number>();
	for (const [, time, value] of rig.live.stored) history.set(time, value);
	histories.push([...history].sort(([a], [b]) => a - b));
}
process.stdout.write(JSON.stringify(histories), () => process.exit());
