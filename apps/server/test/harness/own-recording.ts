import type { AttachedRecording } from "@sensocto/protocol/schemas";
import { Caller } from "./access-fixture.ts";
import type { RoomCopy } from "./shared-room.ts";

/** Lets a new guest attach a session. In open mode, the sensors of the host have no owner, and are not in My data. */
export async function attachOwnRecording(
	copy: RoomCopy,
	sensor: string,
): Promise<{ owner: Caller; recording: AttachedRecording }> {
	const path = `/api/rooms/${copy.id}`;
	const { token } = await copy.api("POST", "/api/auth/guest", { name: "Ann" });
	const owner = new Caller(copy.rig.server, token);
	const { room } = await copy.api("GET", path);
	await owner.ok("POST", "/api/rooms/join", { code: room.join_code });
	await owner.feed(sensor, { level: 1 });
	await owner.ok("POST", `${path}/sensors/${sensor}`);
	const { session } = await copy.api("POST", `${path}/sessions`, { name: "Rest", plan: [{ name: "Rest" }] });
	await owner.feed(sensor, { level: 2 });
	await copy.api("PATCH", `${path}/sessions/${session.id}`, { ended: true });
	const { recording } = await owner.ok("POST", `${path}/recordings`, { recording_id: session.id });
	return { owner, recording };
}
