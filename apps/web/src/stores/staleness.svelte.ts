import { MINUTE_MS } from "@sensocto/protocol";
import { changes } from "./changes.svelte.ts";
import { session } from "./session.svelte.ts";

const ROOM_CHANGE_DELAY_MS = 1_000;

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

// Hosts get a change for each person who joins, so a group that arrives together causes one reload.
let isScheduled = false;
changes.rooms.listeners.add(() => {
	if (isScheduled) return;
	isScheduled = true;
	setTimeout(() => {
		isScheduled = false;
		if (!document.hidden) returns++;
	}, ROOM_CHANGE_DELAY_MS);
});

/** Counters that an effect reads to load its data again. People keep a page open for days. */
export const staleness = {
	/**
	 * Increases when the user or the connection returns, and when one of the user's rooms changes. Use it for requests that
	 * are expensive, or that the audit log records.
	 */
	get returns(): number {
		return returns;
	},

	/** Also increases every minute while the tab is visible. */
	get ticks(): number {
		return returns + minutes;
	},
};
