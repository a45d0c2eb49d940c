import type { ControlState } from "@sensocto/protocol";
import { Attempt } from "../../../../api/attempt.svelte.ts";
import { person as self } from "../../../../stores/account/me.svelte.ts";
import type { PeerAccess, PlaylistRoom } from "../surface.ts";

/** State common to all playlist surfaces. */
export interface Shared {
	readonly items: readonly { readonly id: string; readonly source: string; readonly title: string }[];
	readonly player: { readonly item_id: string | null };
	readonly control: ControlState;
}

/** The client's view of a room's shared playlist, with methods to change it. */
export class SharedPlaylist<T extends Shared> {
	readonly attempt = new Attempt();
	readonly #live: () => PlaylistRoom;
	readonly #name: string;

	constructor(live: () => PlaylistRoom, name: string) {
		this.#live = live;
		this.#name = name;
	}

	/** The last state received from the server; undefined until the room is joined. */
	get shared(): T | undefined {
		return this.#live().surface<T>(this.#name);
	}

	get peer(): PeerAccess | undefined {
		return this.#live().peer;
	}

	/** The current item. */
	get item(): T["items"][number] | undefined {
		const { shared } = this;
		return shared?.items.find(({ id }) => id === shared.player.item_id);
	}

	/** Whether the user can add items and request control. */
	get takesPart(): boolean {
		return this.#live().mayWrite;
	}

	/** Whether the user can change the playlist now, i.e. no other user has control. */
	get isMine(): boolean {
		const holder = this.shared?.control.holder;
		return this.takesPart && (holder === null || holder?.id === (this.peer ?? self.me)?.id);
	}

	/** Whether the user holds control, which excludes free control. */
	get hasControl(): boolean {
		return this.isMine && this.shared?.control.holder !== null;
	}

	/** Sends a request to the room. Rejects if the request is denied. */
	readonly ask = (request: object): Promise<unknown> => this.#live().ask(this.#name, request);

	/** Sends a user action and displays the error if it is denied. */
	readonly act = (what: string, more: object = {}): Promise<void> =>
		this.attempt.run(() => this.ask({ do: what, ...more }));
}
