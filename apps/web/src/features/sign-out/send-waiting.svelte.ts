import { person } from "../../stores/account/me.svelte.ts";
import { outbox } from "../outbox/outbox.svelte.ts";
import { sendOwnBacklogs } from "../sensing/sharing/own-backlogs.ts";
import { flushUnsent } from "../sensing/sharing/unsent-samples.ts";

/** Maximum delay of a sign-out, in ms. */
const TIMEOUT_MS = 5_000;
const POLL_MS = 100;

/** Whether {@link sendWaiting} has left samples of live streams unsent. */
export const leftOver: { hasSamples: boolean } = $state({ hasSamples: false });

/** Tries briefly to send the practice and the samples that a sign-out would delete. Returns immediately if there are none. */
export async function sendWaiting(): Promise<void> {
	const deadline = performance.now() + TIMEOUT_MS;
	const [hasUnsent] = await Promise.all([flushUnsent(person.me?.id ?? ""), outbox.all ?? outbox.changed()]);
	const hasPractice = (): boolean => outbox.unsent.some(({ state }) => state.kind === "waiting");
	let hasSamples = await hasUnsent();
	if (hasPractice()) void outbox.send();
	if (hasSamples) void sendOwnBacklogs();
	while ((hasSamples || hasPractice()) && performance.now() < deadline) {
		await new Promise((resolve) => setTimeout(resolve, POLL_MS));
		hasSamples = await hasUnsent();
	}
	leftOver.hasSamples = hasSamples;
}
