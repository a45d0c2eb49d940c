import { MINUTE_MS } from "@sensocto/protocol";
import { session } from "./session.svelte.ts";

let returns = $state(0);
let minutes = $state(0);
let wasOffline = false;

document.addEventListener("visibilitychange", () => {
	if (!document.hidden) returns++;
});
session.socket.onState((state) => {
	if (state === "waiting") wasOffline = true;
	if (state !== "open" || !wasOffline) return;
	wasOffline = false;
	returns++;
});
setInterval(() => {
	if (!document.hidden && session.state === "open") minutes++;
}, MINUTE_MS);

/** Counters that an effect reads to load its data again. People keep a page open for days. */
export const staleness = {
	/** Increases when the user or the connection returns. Use it for requests that are expensive, or that the audit log records. */
	get returns(): number {
		return returns;
	},

	/** Also increases every minute while the tab is visible. */
	get ticks(): number {
		return returns + minutes;
	},
};
