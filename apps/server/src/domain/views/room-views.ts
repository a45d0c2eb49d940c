import { filterSignals, fromViewLane, ListenerSet, readSignalKey, toViewLane } from "@sensocto/protocol";
import type { RoomDashboard } from "@sensocto/protocol/schemas";
import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { SetIndex } from "../../infrastructure/set-index.ts";
import { type Identity, withListedIds } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { Room } from "../rooms/room.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { ViewDefinition, ViewStore } from "./view-store.ts";

/** Dependencies of {@link RoomViews}. */
export interface RoomViewsContext {
	readonly database: DatabaseRef;
	readonly identityOf: (personId: string) => Identity;
	readonly ownership: Pick<Ownership, "resource">;
	/** Returns a view with the listed ids of the sensors that a caller means. */
	readonly resolve: (who: Identity, view: ViewDefinition) => ViewDefinition;
	readonly store: Pick<ViewStore, "find" | "head" | "listeners">;
}

/** The saved view that each room shows. */
export class RoomViews {
	/** Called on every node after a room's view was chosen, changed or removed. */
	readonly listeners = new ListenerSet<[roomId: string]>();
	readonly #context: RoomViewsContext;
	readonly #viewIds = new Map<string, string>();
	readonly #roomIds = new SetIndex<string, string>();

	constructor(context: RoomViewsContext) {
		this.#context = context;
		context.store.listeners.add(({ id }) => {
			for (const roomId of [...this.#roomIds.get(id)]) this.#keep(roomId, context.store.head(id)?.id);
		});
	}

	/** Loads the choices of all rooms, or of those that any node has changed. */
	async load(roomIds?: readonly string[]): Promise<void> {
		const all = this.#context.database.get().kysely.selectFrom("room_views").selectAll();
		const rows = await (roomIds ? all.where(sql<boolean>`room_id = any(${roomIds}::uuid[])`) : all).execute();
		const stored = new Map(rows.map(({ room_id, view_id }) => [room_id, view_id]));
		for (const roomId of roomIds ?? stored.keys()) this.#keep(roomId, stored.get(roomId));
	}

	/** Replaces the view that a room shows. */
	async show(room: Room, viewId: string): Promise<void> {
		room.require("view");
		await this.#context.database
			.get()
			.kysely.insertInto("room_views")
			.values({ room_id: room.id, view_id: viewId })
			.onConflict((conflict) => conflict.column("room_id").doUpdateSet({ view_id: viewId }))
			.execute();
		this.#keep(room.id, viewId);
	}

	async hide(room: Room): Promise<void> {
		await this.#context.database
			.get()
			.kysely.deleteFrom("room_views")
			.where("room_id", "=", room.id)
			.execute();
		this.#keep(room.id, undefined);
	}

	/**
	 * Returns a room's view with only the signals that a caller may see. A name or a title can name a sensor, so it is left
	 * out with any of its signals. The room shows a view only while the view's owner hosts it.
	 */
	async read(who: Identity, room: Room): Promise<RoomDashboard | null> {
		const { identityOf, ownership, resolve, store } = this.#context;
		const viewId = this.#viewIds.get(room.id);
		const row = viewId === undefined ? undefined : await store.find(viewId);
		if (row === undefined) return null;
		const owner = identityOf(row.owner_id);
		if (!may(owner, "change", room)) return null;
		const isVisible = (key: string): boolean => {
			const sensor = ownership.resource(readSignalKey(key)!.sensorId);
			return sensor.isNew !== true && may(who, "see past", sensor);
		};
		const { wall: _, ...view } = resolve(withListedIds(owner), row.definition);
		const all = view.lanes.map(fromViewLane);
		const isWhole = ({ signals }: (typeof all)[number]): boolean => signals.every(isVisible);
		const lanes = filterSignals(
			all.map((lane) => (isWhole(lane) ? lane : { ...lane, title: null })),
			isVisible,
		);
		return { ...view, id: row.id, name: all.every(isWhole) ? row.name : null, lanes: lanes.map(toViewLane) };
	}

	#keep(roomId: string, viewId: string | undefined): void {
		const before = this.#viewIds.get(roomId);
		if (before !== undefined) this.#roomIds.delete(before, roomId);
		if (viewId === undefined) this.#viewIds.delete(roomId);
		else {
			this.#viewIds.set(roomId, viewId);
			this.#roomIds.add(viewId, roomId);
		}
		this.listeners.emit(roomId);
	}
}
