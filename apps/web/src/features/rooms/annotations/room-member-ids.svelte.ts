import type { Channel } from "@sensocto/client";
import { SvelteMap } from "svelte/reactivity";
import { roomApi } from "../../../api/room-api.ts";

/** The ids of a room's members. They are loaded once per join, and then follow the channel's events. */
export class RoomMemberIds {
	readonly #roomId: string;
	#listed = $state.raw<ReadonlySet<string>>();
	/** Whether each person who has joined or left since the channel's join is a member. */
	readonly #changes = new SvelteMap<string, boolean>();
	#isRequested = false;

	constructor(roomId: string, channel: Channel) {
		this.#roomId = roomId;
		const record = (isMember: boolean) => (payload: unknown) =>
			this.#changes.set((payload as { user_id: string }).user_id, isMember);
		channel.on("member_joined", record(true));
		channel.on("member_left", record(false));
		channel.on("room_state", () => {
			this.#changes.clear();
			this.#isRequested = false;
		});
	}

	/** Loads the members unless they are current. After a failure, the next call retries. */
	async load(): Promise<void> {
		if (this.#isRequested) return;
		this.#isRequested = true;
		const members = await roomApi.members(this.#roomId).catch(() => undefined);
		if (members === undefined) this.#isRequested = false;
		else this.#listed = new Set(members.map(({ id }) => id));
	}

	/** Whether a person is a member, or the members are unknown. */
	mayInclude(id: string): boolean {
		return this.#changes.get(id) ?? this.#listed?.has(id) ?? true;
	}
}
