import type { RoomView } from "@sensocto/protocol";
import { ApiError } from "../../api/api-error.ts";
import { rest } from "../../api/rest-client.ts";
import { person } from "./me.svelte.ts";
import { ownCache } from "./own-cache.ts";

interface RoomsOfUser {
	readonly userId: string;
	readonly rooms: readonly RoomView[];
}

/** Whether the user is an owner or admin of a room. */
export const isHostOf = ({ my_role }: RoomView): boolean => my_role === "owner" || my_role === "admin";

/** The rooms of the current user. The shell reloads them on each page. */
class MyRooms {
	#loaded = $state.raw<RoomsOfUser>();
	/** The cached rooms keep the navigation from changing after a reload. */
	readonly #cached = $derived(person.me && ownCache.get<RoomView[]>(person.me.id, "rooms"));
	#problem = $state("");
	#requestCount = 0;

	/** Newest first. Undefined until they have been loaded. */
	get all(): readonly RoomView[] | undefined {
		const loaded = this.#loaded;
		return loaded?.userId === person.me?.id ? loaded?.rooms : this.#cached;
	}

	get hosted(): readonly RoomView[] {
		return this.all?.filter(isHostOf) ?? [];
	}

	/** The hosted rooms that other people have joined. */
	get groups(): readonly RoomView[] {
		return this.hosted.filter(({ member_count }) => member_count > 1);
	}

	/** The error message of the last request; empty if it succeeded. */
	get problem(): string {
		return this.#problem;
	}

	async refresh(userId: string): Promise<void> {
		const request = ++this.#requestCount;
		try {
			const { rooms } = await rest.request<{ rooms: RoomView[] }>("/api/rooms?sensors=false");
			if (request !== this.#requestCount) return;
			this.#loaded = { userId, rooms };
			this.#problem = "";
			ownCache.set(userId, "rooms", rooms);
		} catch (error) {
			if (request === this.#requestCount) this.#problem = ApiError.from(error).message;
		}
	}
}

export const myRooms = new MyRooms();
