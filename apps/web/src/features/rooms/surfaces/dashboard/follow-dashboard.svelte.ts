import { viewApi } from "../../../../api/view-api.ts";
import { changes } from "../../../../stores/changes.svelte.ts";
import { Current } from "../../../../stores/current.svelte.ts";
import type { RoomSession } from "../../room-session.svelte.ts";

/** Keeps a room's `dashboard` current. Call it during component initialisation. */
export function followDashboard(live: () => RoomSession): void {
	const roomId = $derived(live().room?.is_practice ? undefined : live().room?.id);
	const current = new Current(() => {
		changes.rooms.of([roomId]);
		// The user's lanes depend on the sensors that are shared with them.
		live().sensorIds.size;
		const id = roomId;
		return id === undefined ? undefined : viewApi.ofRoom(id).then((view) => ({ id, view }));
	});
	$effect(() => {
		live().dashboard = current.value?.id === roomId ? current.value?.view : undefined;
	});
}
