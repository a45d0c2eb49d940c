import type { Camera, Object3DItem, Object3DState, Point } from "@sensocto/protocol";
import { FILES_PATH, readFileKind } from "./file-kinds.ts";
import { Playlist } from "./playlist.ts";

/** Maximum absolute value of a camera coordinate. */
const MAX_COORDINATE = 1e6;

/** A room's 3D scenes, the current scene and the camera. */
export class Object3DPlayer {
	readonly #list: Playlist<Object3DItem>;
	#state: Object3DState;

	constructor(items: readonly Object3DItem[] = [], itemId: string | null = null) {
		this.#list = new Playlist(items);
		const shown = this.#list.find(itemId) ?? items[0];
		this.#state = { item_id: shown?.id ?? null, camera: null, revision: 0 };
	}

	get items(): readonly Object3DItem[] {
		return this.#list.items;
	}

	get state(): Object3DState {
		return this.#state;
	}

	/** Replaces the state with that of the room's document. */
	follow(items: readonly Object3DItem[], state: Object3DState): void {
		this.#list.items = items;
		this.#state = state;
	}

	/** Appends a scene. Returns false if the playlist is full. */
	add(item: Object3DItem): boolean {
		if (!this.#list.add(item)) return false;
		if (this.#state.item_id === null) this.#select(item);
		return true;
	}

	remove(id: string): boolean {
		if (this.#list.find(id) === undefined) return false;
		const next = this.#list.remove(id) ?? this.#list.items.at(-1);
		if (this.#state.item_id === id) this.#select(next);
		return true;
	}

	reorder(ids: readonly string[]): void {
		this.#list.reorder(ids);
	}

	show(id: string): boolean {
		const item = this.#list.find(id);
		if (item !== undefined && id !== this.#state.item_id) this.#select(item);
		return item !== undefined;
	}

	next(): void {
		const next = this.#list.beside(this.#state.item_id, 1);
		if (next !== undefined) this.#select(next);
	}

	previous(): void {
		const before = this.#list.beside(this.#state.item_id, -1);
		if (before !== undefined) this.#select(before);
	}

	/** Sets the camera. Null resets it. */
	look(camera: Camera | null): void {
		this.#state = { ...this.#state, camera };
	}

	#select(item: Object3DItem | undefined): void {
		this.#state = { item_id: item?.id ?? null, camera: null, revision: this.#state.revision + 1 };
	}
}

/** Parses a client's camera. Returns undefined if a coordinate is missing or out of range. */
export function readCamera(payload: unknown): Camera | undefined {
	const { position, target } = (payload ?? {}) as Record<string, unknown>;
	return isPoint(position) && isPoint(target) ? { position, target } : undefined;
}

function isPoint(value: unknown): value is Point {
	return (
		Array.isArray(value) &&
		value.length === 3 &&
		value.every((each) => typeof each === "number" && Math.abs(each) <= MAX_COORDINATE)
	);
}

/**
 * Parses a scene URL. Returns null if the file is not supported.
 *
 * Scenes must be uploaded room files, because few other hosts allow cross-origin reads.
 */
export function readSceneAddress(text: string): Pick<Object3DItem, "kind" | "source"> | null {
	const source = text.trim();
	if (!source.startsWith(FILES_PATH)) return null;
	const kind = readFileKind(source)?.kind;
	return kind === "splat" || kind === "glb" ? { kind, source } : null;
}
