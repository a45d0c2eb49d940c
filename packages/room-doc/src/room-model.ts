import type {
	Annotation,
	Camera,
	MediaItem,
	Object3DItem,
	Object3DState,
	PlayerState,
	Point,
} from "@sensocto/protocol";
import { isRoomProjection } from "./room-projection.ts";
import type {
	EphemeralRoom,
	Listed,
	ListedRecording,
	Participant,
	ProjectedRoom,
	RecordingEntry,
	Register,
	SharedRoom,
} from "./room-state.ts";
import type { DocModel } from "./synced-doc.ts";
import {
	type Guard,
	isJson,
	isNullOr,
	isNumber,
	isObject,
	isOneOf,
	isOptional,
	isText,
} from "./values/guards.ts";
import { isMap } from "./values/json.ts";
import { readEntries, readOnce } from "./values/read-once.ts";

const NEVER = { updated_by: null, updated_at: 0 };

const STOPPED: Register<PlayerState> = {
	state: "stopped",
	item_id: null,
	position_ms: 0,
	server_time_ms: 0,
	revision: 0,
	...NEVER,
};

const NO_SCENE: Register<Object3DState> = { item_id: null, camera: null, revision: 0, ...NEVER };

const isRegister = { updated_by: isNullOr(isText), updated_at: isNumber };

const isPoint: Guard<Point> = (value): value is Point =>
	Array.isArray(value) && value.length === 3 && value.every(isNumber);

const isCamera = isObject<Camera>({ position: isPoint, target: isPoint });

const isMediaItem = isObject<Listed<MediaItem>>({
	id: isText,
	kind: isOneOf("youtube", "audio", "video"),
	source: isText,
	title: isText,
	duration_ms: isNullOr(isNumber),
	start_ms: isNumber,
	order: isNumber,
});

const isObject3DItem = isObject<Listed<Object3DItem>>({
	id: isText,
	kind: isOneOf("splat", "glb"),
	source: isText,
	title: isText,
	order: isNumber,
});

const isMediaPlayer = isObject<Register<PlayerState>>({
	state: isOneOf("playing", "paused", "stopped"),
	item_id: isNullOr(isText),
	position_ms: isNumber,
	server_time_ms: isNumber,
	revision: isNumber,
	...isRegister,
});

const isObject3DPlayer = isObject<Register<Object3DState>>({
	item_id: isNullOr(isText),
	camera: isNullOr(isCamera),
	revision: isNumber,
	...isRegister,
});

/** Whether a value in a document has the form of an annotation. */
export const isAnnotation = isObject<Omit<Annotation, "audience">>({
	id: isText,
	type: isOneOf("marker", "note", "highlight"),
	at: isNumber,
	data: isObject<Pick<Annotation["data"], "text" | "until">>({
		text: isOptional(isText),
		until: isOptional(isNumber),
	}),
	sensor_id: isNullOr(isText),
	author: isObject({ id: isText, name: isText }),
	created_at: isText,
});

const isParticipant = isObject<Participant>({
	name: isText,
	role: isNullOr(isOneOf("owner", "admin", "member", "viewer")),
	sessions: isNumber,
	panel: isNullOr(isText),
	cursor: isNullOr(isObject({ at: isNumber, sensor_id: isNullOr(isText) })),
	server: isOptional(isText),
	last_seen: isNumber,
});

const isListedRecording = isObject<ListedRecording>({
	source: isText,
	name: isText,
	author_name: isText,
	from: isNumber,
	to: isNumber,
	hash: isText,
	size: isNumber,
});

const isRecordingEntry: Guard<RecordingEntry> = (value): value is RecordingEntry =>
	isMap(value) && "is_removed" in value
		? value.is_removed === true && isText(value.source)
		: isListedRecording(value);

const readRecordings = readEntries(isRecordingEntry);
const readMediaItems = readEntries(isMediaItem);
const readObject3DItems = readEntries(isObject3DItem);
const readAnnotations = readEntries(isAnnotation);
const readParticipants = readEntries(isParticipant);
const readTicks = readEntries(isJson);

const readMedia = readOnce(({ items, player }) => ({
	items: readMediaItems(items),
	player: isMediaPlayer(player) ? player : STOPPED,
}));

const readObject3D = readOnce(({ items, player }) => ({
	items: readObject3DItems(items),
	player: isObject3DPlayer(player) ? player : NO_SCENE,
}));

const readRoom = readOnce((room): ProjectedRoom => (isRoomProjection(room) ? { room } : {}));

/** Reads and validates a room's document. */
export const ROOM_MODEL: DocModel<SharedRoom, EphemeralRoom & ProjectedRoom> = {
	read: ({ annotations, media, object_3d, recordings }) => ({
		media: readMedia(media),
		object_3d: readObject3D(object_3d),
		annotations: readAnnotations(annotations),
		...(isMap(recordings) && { recordings: readRecordings(recordings) }),
	}),
	readEphemeral: ({ participants, ticks }, projection) => ({
		participants: readParticipants(participants),
		ticks: readTicks(ticks),
		...readRoom(projection),
	}),
};
