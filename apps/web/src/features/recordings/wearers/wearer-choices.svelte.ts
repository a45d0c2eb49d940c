import { LOBBY_ROOM_ID, type RoomMember } from "@sensocto/protocol";
import type { Assignment, Assignments, Wearer } from "@sensocto/protocol/schemas";
import { SvelteMap } from "svelte/reactivity";
import type { Attempt } from "../../../api/attempt.svelte.ts";
import { roomApi } from "../../../api/room-api.ts";

/** The state of a form in which an owner chooses wearers. Must be created during component initialization. */
export class WearerChoices {
	/** By sensor id. */
	readonly chosen = new SvelteMap<string, Assignment | undefined>();
	/** Undefined outside a room. */
	members = $state.raw<readonly RoomMember[]>();
	readonly #roomId: string | undefined;

	/** @param attempt Reports a failure to load the room's members. */
	constructor(roomId: string | undefined, attempt: Attempt, wearers: readonly Wearer[] = []) {
		const id = roomId === LOBBY_ROOM_ID ? undefined : roomId;
		this.#roomId = id;
		for (const { name, sensor_id, user_id } of wearers)
			this.chosen.set(sensor_id, user_id === null ? { name } : { user_id });
		if (id === undefined) return;
		this.members = [];
		$effect(() => void attempt.load(async () => (this.members = await roomApi.members(id))));
	}

	/** Returns the request for these sensors. @param common Replaces the choices of the single sensors. */
	assignments(sensorIds: readonly string[], common?: Assignment): Assignments {
		return sensorIds.flatMap((sensor_id) => {
			const choice = common ?? this.chosen.get(sensor_id);
			return choice?.user_id || choice?.name?.trim() ? { ...choice, sensor_id, room_id: this.#roomId } : [];
		});
	}
}
