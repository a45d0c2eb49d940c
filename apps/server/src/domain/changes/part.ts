import type { ListenerSet } from "@sensocto/protocol";
import type { Base } from "../../part.ts";
import { accessTo, noticesEdit } from "../../policy/changes.ts";
import type { ReadableRange } from "../../policy/grants.ts";
import type { Identity } from "../../policy/identity.ts";
import { may, mayKnowName } from "../../policy/may.ts";
import type { ProfileResource } from "../../policy/resources.ts";
import type { RoomResource } from "../../policy/rooms.ts";
import type { FormulasPart } from "../formulas/part.ts";
import { inputSensorIds } from "../formulas/saved-formula.ts";
import type { SampleRepairs } from "../repairs/sample-repairs.ts";
import type { RoomsPart } from "../rooms/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import type { ViewsPart } from "../views/part.ts";
import { ChangeFeeds } from "./change-feeds.ts";
import { roomState } from "./room-state.ts";

interface Dependencies {
	readonly accounts: {
		readonly people: { resource(id: string): ProfileResource };
		readonly renamed: { readonly listeners: Pick<ListenerSet<[person: { id: string }]>, "add"> };
	};
	readonly formulas: FormulasPart;
	readonly imports: { readonly sampleListeners: ListenerSet<[sensorId: string]> };
	readonly repairs: { readonly repairs: Pick<SampleRepairs, "editListeners"> };
	readonly rooms: RoomsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly views: Pick<ViewsPart, "inRooms" | "store">;
}

/** Notifies open pages of edits, renames and changes of sharing. Each event that it listens to occurs on every node. */
export function changesPart({ clock, parts }: Base, dependencies: Dependencies) {
	const { accounts, formulas, imports, repairs, rooms, sensorIndex } = dependencies;
	const { audience, ownership, registry, sources } = sensorIndex;
	const { store } = rooms;

	const sees = (who: Identity, id: string): boolean => may(who, "see past", ownership.resource(id));
	const withFormulas = (id: string): string[] => [
		id,
		...formulas.store.reading(id).map((each) => each.sensorId),
	];
	const feeds = new ChangeFeeds(clock, {
		rooms: (who, id) => roomState({ ownership, store }, who, id),
		sensors: (who, id) => {
			const formula = sees(who, id) ? formulas.store.ofSensor(id) : undefined;
			const ids = [id, ...(formula ? inputSensorIds(formula) : [])];
			return ids.map((each) => accessTo(who, ownership.resource(each))).join();
		},
	});

	function reportEdit(sensorId: string, edited: readonly ReadableRange[] | null): void {
		const notices = (who: Identity): boolean =>
			noticesEdit(who, ownership.resource(sensorId), edited, registry.lookup(sensorId)?.clockOffsetMs ?? 0);
		for (const id of withFormulas(sensorId))
			feeds.report("sensors", id, (who) => sees(who, id) && notices(who));
	}
	repairs.repairs.editListeners.add(reportEdit);
	sources.onDeleted(({ fromMs, sensorId, toMs }) => reportEdit(sensorId, [{ from: fromMs, to: toMs }]));
	imports.sampleListeners.add((sensorId) => reportEdit(sensorId, null));
	formulas.store.savedListeners.add(({ sensorId }) =>
		feeds.report("sensors", sensorId, (who) => sees(who, sensorId)),
	);

	// Hosts follow a person's practice through the rooms that the person has joined.
	function touchRoom(room: RoomResource): void {
		for (const { id } of room.practiceOf === undefined ? [room] : store.of(room.practiceOf))
			feeds.touch("rooms", id);
	}
	store.onChange(touchRoom);
	audience.onAnyChange((sensorId) => {
		for (const id of withFormulas(sensorId)) feeds.touch("sensors", id);
		for (const [room] of ownership.resource(sensorId).rooms) touchRoom(room);
	});

	accounts.renamed.listeners.add(({ id }) => {
		const knowsName = (who: Identity): boolean =>
			mayKnowName(who, accounts.people.resource(id), store.of(id));
		feeds.report("people", id, knowsName);
		for (const room of store.of(id))
			feeds.report("rooms", room.id, (who) => may(who, "change", room) && knowsName(who));
	});

	const { views } = dependencies;
	views.store.listeners.add((view) => feeds.report("views", view.id, (who) => may(who, "see", view)));
	views.inRooms.listeners.add((id) =>
		feeds.report("rooms", id, (who) => may(who, "see", store.resource(id))),
	);

	return parts.make({ viewerFeed: (viewer) => feeds.feed(viewer) }, { feeds });
}

export type ChangesPart = ReturnType<typeof changesPart>;
