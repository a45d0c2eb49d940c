import type { CallParticipant, SensorSummary } from "@sensocto/protocol";
import type { PersonSignals } from "../../lenses/people/people-of.ts";
import type { Call } from "../calls/call.svelte.ts";
import type { Participant } from "../calls/participant.svelte.ts";
import { bodyOf } from "./room-people.ts";

/** A participant of the call. */
export interface Tile {
	readonly key: string;
	/** The id in the call. */
	readonly id: string;
	/** The user or guest. It differs from `id` if all clients share one identity. */
	readonly personId: string;
	readonly name: string;
	readonly caller: CallParticipant;
	/** Undefined for the user's own tile. */
	readonly other?: Participant;
	readonly body: PersonSignals | undefined;
}

type NameOf = (personId: string) => string | undefined;

function callerTile(caller: CallParticipant, visible: readonly SensorSummary[], nameOf: NameOf): Tile {
	const { endpoint_id, sensor_id, user_id: id, user_info } = caller;
	const personId = id.replace(`:${endpoint_id}`, "");
	const name = nameOf(personId) ?? user_info.name;
	return { key: id, id, personId, name, caller, body: bodyOf(id, sensor_id, visible) };
}

/**
 * Returns the tiles of a call, starting with the user's own. There are none while this device is not in the call.
 *
 * @param nameOf returns a person's current name in the room. The call knows only the name with which they joined.
 */
export function callTiles(
	call: Call | undefined,
	visible: readonly SensorSummary[],
	nameOf: NameOf = () => undefined,
): Tile[] {
	if (call?.me === undefined || call.endReason !== undefined) return [];
	const me = { ...call.me, ...call.media.sending, speaking: call.media.isSpeaking };
	return [
		{ ...callerTile(me, visible, nameOf), key: "" },
		...Array.from(call.others.values(), (other) => ({ ...callerTile(other.view, visible, nameOf), other })),
	];
}
