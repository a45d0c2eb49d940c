/** URL prefix of room files. It is followed by the id of the room of the upload and the file name. */
export const FILES_PATH = "/api/media/";

/** The URL path of a room file, with its room id and its file name. */
export const FILE_ADDRESS = /^\/api\/media\/([\w-]+)\/([\w-]+\.\w+)$/;

/** Whether a text has the form of a room file's URL path. */
export const isFileAddress = (text: string): boolean => FILE_ADDRESS.test(text);

/** The kind of an uploaded file: playable media or a 3D scene. */
export type FileKind = "audio" | "video" | "splat" | "glb";

/** Supported file extensions. A browser executes none of them as a web page. */
const KINDS: ReadonlyMap<string, FileKind> = new Map([
	...["mp3", "m4a", "aac", "ogg", "oga", "opus", "wav", "flac"].map((ending) => [ending, "audio"] as const),
	...["mp4", "m4v", "webm", "ogv", "mov"].map((ending) => [ending, "video"] as const),
	...["ply", "splat", "ksplat", "spz", "sog"].map((ending) => [ending, "splat"] as const),
	["glb", "glb"],
]);

/** Content types by file extension. Splat scenes are served as plain bytes. */
const TYPES: ReadonlyMap<string, string> = new Map([
	["mp3", "audio/mpeg"],
	["m4a", "audio/mp4"],
	["aac", "audio/aac"],
	["ogg", "audio/ogg"],
	["oga", "audio/ogg"],
	["opus", "audio/ogg"],
	["wav", "audio/wav"],
	["flac", "audio/flac"],
	["mp4", "video/mp4"],
	["m4v", "video/mp4"],
	["webm", "video/webm"],
	["ogv", "video/ogg"],
	["mov", "video/quicktime"],
	["glb", "model/gltf-binary"],
]);

/** Returns the media type for a file name. */
export const mediaType = (name: string): string =>
	TYPES.get(readFileKind(name)?.ending ?? "") ?? "application/octet-stream";

/** Returns the kind and lowercase extension of a file name, or undefined if it is not supported. */
export function readFileKind(name: string): { readonly ending: string; readonly kind: FileKind } | undefined {
	const ending = name.slice(name.lastIndexOf(".") + 1).toLowerCase();
	const kind = name.includes(".") ? KINDS.get(ending) : undefined;
	return kind && { ending, kind };
}

/** Extension of an attached recording, which is an export as JSON Lines with gzip. No upload can have it. */
export const RECORDING_EXTENSION = ".gz";

/** Whether a room's file is an attached recording. Seeing the room is not enough to read one. */
export const isRecordingFile = (address: string): boolean => address.endsWith(RECORDING_EXTENSION);
