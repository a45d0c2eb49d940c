import { outbox } from "../features/outbox/outbox.svelte.ts";
import { cachePage } from "../features/rooms/document/cache-page.ts";
import { sendOwnBacklogs } from "../features/sensing/sharing/own-backlogs.ts";

/** Sends the practice and the samples that are waiting, and caches what Home and the next practice need without a connection. */
export async function prepareOffline(): Promise<void> {
	await Promise.all([outbox.changed(), sendOwnBacklogs(), cachePage({ withPractice: true })]);
}
