import type { RoomView } from "@sensocto/protocol";
import { roomHref } from "../../api/room-api.ts";
import { sessionApi } from "../../api/session-api.ts";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import { audio } from "../../stores/audio.svelte.ts";
import { callNow } from "../../stores/call-now.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";

/** Enters the stage without measuring or sending anything, and starts a paced session unless one is running. */
export async function enterDemoRoom(room: RoomView): Promise<void> {
	audio.unlock();
	if (!(await sessionApi.inRoom(room.id)).some(({ to }) => to === null))
		await sessionApi.start(room.id, "Demo session (simulated)", [
			{ name: "Paced breathing", duration_s: 300, paced: true },
			{ name: "Rest", duration_s: 120, paced: false },
		]);
	if (callNow.room?.id !== room.id) meeting.leave();
	meeting.roomId = room.id;
	meeting.open(room);
	router.navigate(roomHref(room.id));
}
