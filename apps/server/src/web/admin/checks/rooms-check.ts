import type { SyncState } from "@sensocto/peer";
import { phrase } from "@sensocto/protocol";
import { type Finding, notice, type Observations, ok, warning } from "./finding.ts";

/** Duration after which a state is not just a home server that starts or stops, in ms. */
const LASTING_MS = 30_000;

/** Maximum number of rooms that a message names. */
const MAX_NAMED = 5;

/** Checks that the rooms of other servers are synchronised. */
export function checkRooms({ remoteRooms }: Observations): Finding {
	if (remoteRooms === undefined)
		return notice(
			phrase`No running server was found.`,
			phrase`Start it to check the rooms of other servers.`,
		);
	if (remoteRooms.length === 0) return ok(phrase`No room of another server is in use.`);
	const lasting = remoteRooms.filter(({ forMs, state }) => state === "expired" || forMs >= LASTING_MS);
	const ended = namesOf(lasting, ["expired", "refused"]);
	if (ended !== "")
		return warning(
			phrase`The links of these rooms have expired or been revoked: ${ended}`,
			phrase`Ask someone on the home server for a new link and open it under Rooms, or delete the room here.`,
		);
	const stalled = namesOf(lasting, ["stalled"]);
	if (stalled !== "")
		return warning(
			phrase`The home servers of these rooms are reachable, but do not confirm changes: ${stalled}`,
			phrase`Ask their operators to run sensocto doctor. This server stores the changes meanwhile.`,
		);
	const unsynchronised = namesOf(remoteRooms, ["away", "refused", "stalled"]);
	if (unsynchronised === "") return ok(phrase`All rooms of other servers are in sync.`);
	return notice(
		phrase`These rooms are not in sync with their home servers: ${unsynchronised}`,
		phrase`They sync again by themselves. If this notice stays, check that the home servers are running and that IROH is on.`,
	);
}

function namesOf(rooms: NonNullable<Observations["remoteRooms"]>, states: readonly SyncState[]): string {
	const names = rooms.filter(({ state }) => states.includes(state)).map(({ name }) => JSON.stringify(name));
	const more = names.length > MAX_NAMED ? ["…"] : [];
	return [...names.slice(0, MAX_NAMED), ...more].join(", ");
}
