import type { AttributeSummary } from "@sensocto/protocol";
import { StoredChoice } from "../../stores/account/stored-choice.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import type { LensEntry } from "../lens-entry.ts";
import {
	codeOf,
	inOrder,
	isDefaultLayout,
	moveTo,
	readLayout,
	showSignal,
	type TileLayout,
	toggleCollapsed,
	writeLayout,
} from "./tile-layout.ts";

/** Query parameter that carries a shared layout. */
export const LAYOUT_PARAMETER = "layout";

/**
 * The tile layout that this tab shows for the lobby or a room.
 *
 * 1. It is the user's own layout, stored in the browser and in the account, unless the URL contains a shared one.
 * 2. A shared layout replaces the user's own only if they choose to keep it. Until then, changes update the URL.
 * 3. During a drag, the layout is a preview that is not stored.
 */
export class ViewLayout {
	readonly #sensorIds: () => readonly string[];
	readonly #own: StoredChoice;
	#preview = $state.raw<TileLayout>();
	readonly #layout = $derived.by(
		() => this.#preview ?? readLayout(router.query.get(LAYOUT_PARAMETER) ?? this.#own.value ?? ""),
	);
	readonly #collapsed = $derived(new Set(this.#layout.collapsed));

	/** @param sensorIds returns all sensors of the room in default order. */
	constructor(roomId: string, sensorIds: () => readonly string[]) {
		this.#sensorIds = sensorIds;
		this.#own = new StoredChoice(`layout:${roomId}`);
	}

	/** Whether the layout comes from a shared URL. */
	get isShared(): boolean {
		return router.query.has(LAYOUT_PARAMETER);
	}

	/** Whether the layout is the default one. */
	get isOriginal(): boolean {
		return isDefaultLayout(this.#layout);
	}

	/** URL of the current page with the current layout, for sharing. */
	get link(): string {
		const url = new URL(location.href);
		if (!this.isOriginal) url.searchParams.set(LAYOUT_PARAMETER, writeLayout(this.#layout));
		return url.href;
	}

	/** Returns the entries sorted by the layout. */
	order(entries: readonly LensEntry[]): readonly LensEntry[] {
		return inOrder(this.#layout, entries);
	}

	/** Replaces each entry's signal with the one selected for its sensor, if any. Expects one entry per sensor. */
	choose(entries: readonly LensEntry[]): readonly LensEntry[] {
		const { signals } = this.#layout;
		if (signals.size === 0) return entries;
		return entries.map((entry) => {
			const code = signals.get(codeOf(entry.sensorId));
			const chosen = code && attributesOf(entry.sensorId).find((each) => codeOf(each.attribute_id) === code);
			return chosen ? { sensorId: entry.sensorId, attributeId: chosen.attribute_id } : entry;
		});
	}

	/** Whether a sensor's tile is collapsed to one line. */
	isCollapsed(sensorId: string): boolean {
		return this.#collapsed.size > 0 && this.#collapsed.has(codeOf(sensorId));
	}

	/** Collapses a sensor's tile to one line, or expands it. */
	toggleCollapsed(sensorId: string): void {
		this.#change(toggleCollapsed(this.#layout, sensorId));
	}

	/** Sets the signal that a sensor's tile shows. Undefined selects the default signal. */
	show(sensorId: string, attributeId: string | undefined): void {
		this.#change(showSignal(this.#layout, sensorId, attributeId));
	}

	/** Moves a sensor to the target's position. */
	move(moved: string, target: string): void {
		this.#change(moveTo(this.#layout, this.#sensorIds(), moved, target));
	}

	/** Previews a move until `settle` is called. */
	previewMove(moved: string, target: string): void {
		this.#preview = moveTo(this.#layout, this.#sensorIds(), moved, target);
	}

	/** Ends the preview, and applies it if `applies`. */
	settle(applies: boolean): void {
		const preview = this.#preview;
		this.#preview = undefined;
		if (applies && preview !== undefined) this.#change(preview);
	}

	/** Resets to the default layout. */
	restore(): void {
		this.#change(readLayout(""));
	}

	/** Saves the shared layout as the user's own. */
	keepShared(): void {
		const layout = this.#layout;
		this.leaveShared();
		this.#change(layout);
	}

	/** Switches back to the user's own layout. */
	leaveShared(): void {
		router.setQuery({ [LAYOUT_PARAMETER]: null });
	}

	#change(layout: TileLayout): void {
		const text = writeLayout(layout);
		if (this.isShared) router.setQuery({ [LAYOUT_PARAMETER]: text });
		else this.#own.choose(text);
	}
}

function attributesOf(sensorId: string): readonly AttributeSummary[] {
	return directory.get(sensorId)?.attributes ?? [];
}
