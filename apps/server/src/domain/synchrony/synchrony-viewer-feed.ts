import type { SynchronyUpdate, SynchronyWatch } from "@sensocto/protocol";
import { readSynchronyWatch, SensoctoError } from "@sensocto/protocol";
import { may } from "../../policy/may.ts";
import type { LogRead } from "../../storage/audit/audit-log.ts";
import type { FedViewer, ViewerFeed } from "../delivery/viewer-feed.ts";
import type { Room } from "../rooms/room.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import { roomInputs } from "./room-inputs.ts";
import type { SynchronyRoom, SynchronyWatches } from "./synchrony-watches.ts";
import { SynchronyWatching } from "./synchrony-watching.ts";
import { withoutHiddenPast } from "./without-hidden-past.ts";

/** Readings are skipped while a viewer has more unsent bytes than this. Each reading supersedes the earlier ones. */
const UNREAD_BYTES = 262_144;

/** Dependencies of {@link feedSynchrony}. */
export interface SynchronyFeedContext {
	readonly watches: SynchronyWatches;
	readonly findRoom: (id: string) => Room | undefined;
	readonly logRead: LogRead;
	readonly ownership: Pick<Ownership, "resource">;
}

/** Sends a viewer the readings of the groups that it subscribes to. */
export function feedSynchrony(context: SynchronyFeedContext, viewer: FedViewer): ViewerFeed {
	const { findRoom, logRead, ownership, watches } = context;
	let room: Room | undefined;
	/** The viewer's current subscription request, while it uses the unfiltered group that the room's viewers share. */
	let shared: SynchronyWatch | undefined;
	const seesAll = (of: Room): boolean =>
		viewer.visibleSensors === null ||
		roomInputs(of, ownership).every((sensor) => may(viewer.identity, "see", sensor));
	const watching: SynchronyWatching = new SynchronyWatching(
		watches,
		(json) => {
			// A viewer that was removed from the room receives no further readings.
			if (room !== undefined && !may(viewer.identity, "see", room)) return;
			if (room !== undefined && shared !== undefined && !seesAll(room)) {
				if (watching.replace(shared, groupOf(room), true)) shared = undefined;
				return;
			}
			if (viewer.bufferedBytes > UNREAD_BYTES || viewer.owedBytes > 0) return;
			const allowed = viewer.visibleSensors === null ? json : withoutHiddenPast(json, viewer.visibleSensors);
			for (const sensorId of sensorsWithPast(allowed)) logRead(viewer.identity, sensorId);
			viewer.pushJson("synchrony", allowed);
		},
		viewer.visibleSensors,
	);
	const groupOf = (of: Room): SynchronyRoom => ({
		id: of.id,
		sensors: () => roomInputs(of, ownership).map(({ id }) => id),
	});
	const watch = (payload: unknown): object | SensoctoError => {
		const request = readSynchronyWatch(payload);
		if ("reason" in request) return new SensoctoError(request.reason);
		const { room_id } = request;
		const requestedRoom = room_id === undefined ? undefined : findRoom(room_id);
		if (room_id !== undefined && (requestedRoom === undefined || !may(viewer.identity, "see", requestedRoom)))
			return new SensoctoError("room_not_found", { room_id });
		const isFiltered = requestedRoom !== undefined && !seesAll(requestedRoom);
		if (!watching.replace(request, requestedRoom && groupOf(requestedRoom), isFiltered))
			return new SensoctoError("too_many_groups");
		room = requestedRoom;
		shared = isFiltered ? undefined : request;
		return {};
	};
	return { requests: { synchrony: watch }, end: () => watching.close() };
}

/** Returns the sensors from whose history an update's trend or spectra are computed. */
function sensorsWithPast(json: string): string[] {
	if (!json.includes('"past"') && !json.includes('"spectrum"')) return [];
	const { members, past }: SynchronyUpdate = JSON.parse(json);
	const hasTrend = past?.index.some((value) => value !== null) === true;
	return members
		.filter(({ spectrum }) => hasTrend || spectrum !== undefined)
		.map(({ sensor_id }) => sensor_id);
}
