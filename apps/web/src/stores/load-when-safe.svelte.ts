import { untrack } from "svelte";
import { session } from "./session.svelte.ts";
import { sharingNow } from "./sharing-now.svelte.ts";

/** Loads postponed until the server is back. */
const postponed: (() => void)[] = [];

$effect.root(() => {
	$effect(() => {
		if (session.state === "open") for (const start of postponed.splice(0)) start();
	});
});

/**
 * Runs a dynamic import immediately, or after reconnecting if this device is sharing while offline.
 *
 * Older browsers cache a failed import until the tab is reloaded, and a reload would stop sharing and lose queued samples.
 */
export function loadWhenSafe<Code>(load: () => Promise<Code>): Promise<Code> {
	return untrack(() => sharingNow.isSending && session.state !== "open")
		? new Promise<void>((start) => postponed.push(start)).then(load)
		: load();
}
