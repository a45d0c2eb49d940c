import { SensoctoError, type ViewLane } from "@sensocto/protocol";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import { type Identity, withListedIds } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import { searchableViews } from "./searchable-views.ts";
import { type ViewRow, ViewStore } from "./view-store.ts";

interface Dependencies {
	readonly accounts: { readonly onGone: (listener: (personId: string) => void) => void };
	readonly database: DatabasePart;
	readonly sensorIndex: SensorIndexPart;
}

/** Users' saved views. A view only names signals: it grants no access to them. */
export function viewsPart({ clock, parts }: Base, { accounts, database, sensorIndex }: Dependencies) {
	const { idResolver } = sensorIndex;
	const store = new ViewStore(database.ref, clock);
	accounts.onGone((personId) => store.release(personId));

	/** Returns a view with the listed ids of the sensors that a caller means. An unknown id stays as it is. */
	function resolve<View extends { lanes: ViewLane[] }>(who: Identity, view: View): View {
		const listed = <Signal extends { sensor_id: string }>(signal: Signal): Signal => ({
			...signal,
			sensor_id: idResolver.resolveForReading(who, signal.sensor_id),
		});
		const lanes = view.lanes.map((lane) => ({
			...listed(lane),
			...(lane.overlays && { overlays: lane.overlays.map(listed) }),
		}));
		return { ...view, lanes };
	}

	return parts.make(
		{
			workers: [worker("ViewBook", () => ({ start: () => store.load() }))],
			caches: { views: (ids) => store.load(ids) },
			searchables: [searchableViews(store)],
		},
		{
			resolve,
			store,
			/** Returns a view that a caller may see or change. @throws SensoctoError `view_not_found` */
			find: async (who: Identity, action: "see" | "change", id: string): Promise<ViewRow> => {
				const row = await store.find(id);
				if (row !== undefined && may(who, action, { kind: "saved view", owner: row.owner_id })) return row;
				throw new SensoctoError("view_not_found", { id });
			},
			/** Returns a view as the API shows it to its owner. A sensor can get its listed id after the view was saved. */
			show: (who: Identity, { created_at, definition, id, name, updated_at }: ViewRow) => ({
				id,
				name,
				...resolve(withListedIds(who), definition),
				created_at,
				updated_at,
			}),
		},
	);
}

export type ViewsPart = ReturnType<typeof viewsPart>;
