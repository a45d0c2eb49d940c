import { person } from "../../stores/account/me.svelte.ts";
import { outbox } from "../outbox/outbox.svelte.ts";
import { sendStoredPlan } from "../outbox/unsent-plan.ts";
import { DocumentStore } from "../rooms/document/document-store.ts";
import { sendOwnBacklogs } from "../sensing/sharing/own-backlogs.ts";
import { flushUnsent } from "../sensing/sharing/unsent-samples.ts";

/** Maximum delay of a sign-out, in ms. */
const TIMEOUT_MS = 5_000;
const POLL_MS = 100;

/** The kinds of data, other than practice, that {@link sendWaiting} has left unsent. */
export const leftOver: Record<"annotations" | "plan" | "samples", boolean> = $state({
	annotations: false,
	plan: false,
	samples: false,
});

/** Tries briefly to send everything that a sign-out would delete. */
export async function sendWaiting(): Promise<void> {
	const id = person.me?.id ?? "";
	const deadline = AbortSignal.timeout(TIMEOUT_MS);
	const [samples, annotations, plan] = await Promise.all([
		sendMeasurements(id, deadline),
		sendAnnotations(id, deadline),
		// A host's link cannot change the stored plan.
		person.me?.restricted_to ? true : sendStoredPlan(id, deadline),
	]);
	Object.assign(leftOver, { annotations: !annotations, plan: !plan, samples: !samples });
}

/** Sends the waiting practice and samples. Returns whether all samples were sent. */
async function sendMeasurements(personId: string, deadline: AbortSignal): Promise<boolean> {
	const [hasUnsent] = await Promise.all([flushUnsent(personId), outbox.all ?? outbox.changed()]);
	const hasPractice = (): boolean => outbox.unsent.some(({ state }) => state.kind === "waiting");
	let hasSamples = await hasUnsent();
	if (hasPractice()) void outbox.send();
	if (hasSamples) void sendOwnBacklogs();
	while ((hasSamples || hasPractice()) && !deadline.aborted) {
		await new Promise((resolve) => setTimeout(resolve, POLL_MS));
		hasSamples = await hasUnsent();
	}
	return !hasSamples;
}

/** Returns whether the server has the changes of all stored room documents. */
async function sendAnnotations(personId: string, deadline: AbortSignal): Promise<boolean> {
	// Without storage, there is nothing to send.
	const rooms = await DocumentStore.roomsOf(personId).catch(() => []);
	if (rooms.length === 0) return true;
	try {
		const { RoomDocument } = await import("../rooms/document/room-document.ts");
		return (await Promise.all(rooms.map((id) => RoomDocument.save(id, personId, deadline)))).every(Boolean);
	} catch {
		return false;
	}
}
