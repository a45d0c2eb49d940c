import type { Clock } from "@sensocto/supervision";
import type { Fence } from "../../../infrastructure/cluster/owners.ts";
import type { SavedStates } from "./saved-states.ts";
import type { Surface } from "./surface.ts";

/** Key in `room_states` for the state that a stopping node leaves to the next one. The other keys are surface names. */
const KEY = "handover";
/**
 * How long a handover stays valid, in ms. If no client re-enters the room within this time, the room starts
 * without a controller.
 */
const VALID_MS = 60_000;

interface Handover {
	readonly at?: number;
	readonly surfaces?: Readonly<Record<string, object>>;
}

interface HandoverContext {
	readonly clock: Clock;
	readonly savedStates: Pick<SavedStates, "keep" | "read">;
}

/** Stores what a room is playing and who controls it, for the node that takes the room over. */
export function saveHandover(
	{ clock, savedStates }: HandoverContext,
	roomId: string,
	surfaces: ReadonlyMap<string, Surface>,
	fence: Fence,
): void {
	const live = Object.fromEntries(Array.from(surfaces, ([name, surface]) => [name, surface.liveState()]));
	const handover: Handover = { at: clock.now(), surfaces: live };
	savedStates.keep(roomId, KEY, () => handover, fence);
}

/** Restores the playback and control state that the room's previous node saved. A saved state is used only once. */
export async function resumeHandover(
	{ clock, savedStates }: HandoverContext,
	roomId: string,
	surfaces: ReadonlyMap<string, Surface>,
	fence: Fence,
): Promise<void> {
	const { at, surfaces: live }: Handover = (await savedStates.read(roomId))[KEY] ?? {};
	if (at === undefined) return;
	savedStates.keep(roomId, KEY, () => ({}), fence);
	if (clock.now() - at > VALID_MS) return;
	for (const [name, state] of Object.entries(live ?? {})) surfaces.get(name)?.resume(state);
}
