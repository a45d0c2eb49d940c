import { DEMO_ROOM_ID } from "@sensocto/protocol";
import { untrack } from "svelte";
import { directory } from "../directory.svelte.ts";
import { person } from "./me.svelte.ts";
import { myRooms } from "./my-rooms.svelte.ts";
import { isOwnDevice } from "./owns-device.ts";
import { StoredChoice } from "./stored-choice.svelte.ts";

/** What the user does with Sensocto. It decides what Home and the navigation show first, and grants nothing. */
class Usage {
	/** What the user came to do. Undefined until they have answered the question of an empty server. */
	readonly purpose = new StoredChoice("purpose", ["host", "practise", "devices"]);
	/** The view of Home that the user selected last. */
	readonly homeView = new StoredChoice("home_view", ["next", "live"]);

	readonly #ownsDevice = $derived.by(() => {
		const { isOperator, me } = person;
		// The ids change far less often than the sensors' values.
		const { ids } = directory;
		if (me === undefined) return false;
		return untrack(() => ids.some((id) => isOwnDevice(directory.get(id)!, me.id, isOperator)));
	});

	get isHost(): boolean {
		return myRooms.hosted.length > 0;
	}

	/** Whether the user owns a device, or runs a server on which they have no room and no other purpose. */
	get isMaker(): boolean {
		const purpose = this.purpose.value ?? "devices";
		return this.#ownsDevice || (this.#runsServerWithoutRoom && purpose === "devices");
	}

	/** Whether the user runs the demo, and has no device, no room with other people and no other purpose. */
	get exploresDemo(): boolean {
		if (!person.isOperator || this.#ownsDevice || (this.purpose.value ?? "devices") !== "devices")
			return false;
		const hasGroup = myRooms.all?.some(({ member_count }) => member_count > 1);
		return !hasGroup && myRooms.hosted.some(({ id }) => id === DEMO_ROOM_ID);
	}

	/** Whether the user runs a server that is still empty, and has not chosen a purpose. */
	get isNew(): boolean {
		if (!this.#runsServerWithoutRoom || this.purpose.value !== undefined || !directory.known) return false;
		// The server creates the sensor of its own machine by itself.
		return directory.ids.every((id) => directory.get(id)?.sensor_type === "host");
	}

	get #runsServerWithoutRoom(): boolean {
		return person.isOperator && myRooms.all?.length === 0;
	}
}

export const usage = new Usage();
