import { person as self } from "../../account/me.svelte.ts";
import { cursor } from "../../stores/cursor.svelte.ts";
import { plotMarks } from "../../stores/plot-marks.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { REACH_MS, viewClock } from "../../stores/view-clock.svelte.ts";
import type { RoomSession } from "../room-session.svelte.ts";
import { tellLatest } from "../tell-latest.ts";
import { roomMarks } from "./room-marks.ts";

/** Others are told of the pointer this often, in ms. */
const TELL_MS = 100;

/** While a component lives, its plots show what a room's people marked, and they see where one points. */
export function shareMarks(live: () => RoomSession): void {
	$effect(() => {
		const { annotations, people } = live();
		const others = [...people.values()].filter(({ id }) => id !== self.me?.id);
		// Every plot goes through them with each frame, and a room collects them for months.
		const oldest = (viewClock.heldAt ?? session.serverNow()) - viewClock.windowMs - REACH_MS;
		const inReach = [...annotations.values()].filter(({ at, data }) => (data.until ?? at) >= oldest);
		plotMarks.show(roomMarks(inReach, others, (id) => live().colorOf(id)));
	});
	$effect(() => () => plotMarks.show([]));

	const looks = tellLatest(TELL_MS, ({ room, at }: { room: RoomSession; at: number | undefined }) =>
		room.look({ cursor: at === undefined ? null : { at, sensor_id: null } }),
	);
	$effect(() => {
		// Who is alone points for nobody.
		if (live().people.size > 1) looks.put({ room: live(), at: cursor.at });
	});
	$effect(() => looks.stop);
}
