import { SensoctoError, type SensorSummary, type ViewLane } from "@sensocto/protocol";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import { knowsSignal } from "../../policy/computed-values.ts";
import { type Identity, withListedIds } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import { summarise } from "../sensors/listing/summarise.ts";
import type { SensorsPart } from "../sensors/part.ts";
import { convertPreferenceViews } from "./preference-views.ts";
import { RoomViews } from "./room-views.ts";
import { searchableViews } from "./searchable-views.ts";
import { type ViewRow, ViewStore } from "./view-store.ts";

interface Dependencies {
	readonly accounts: {
		readonly onGone: (listener: (personId: string) => void) => void;
		readonly roles: { identityOf(personId: string): Identity };
	};
	readonly database: DatabasePart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
}

/** Users' saved views. A view only names signals: it grants no access to them. */
export function viewsPart(
	{ clock, parts }: Base,
	{ accounts, database, sensorIndex, sensors }: Dependencies,
) {
	const { idResolver, ownership } = sensorIndex;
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

	/** Returns a view as the API shows it to its owner. A sensor can get its listed id after the view was saved. */
	const show = (who: Identity, { created_at, definition, id, name, updated_at }: ViewRow) => ({
		id,
		name,
		...resolve(withListedIds(who), definition),
		created_at,
		updated_at,
	});

	async function findSensor(who: Identity, sensorId: string): Promise<SensorSummary | undefined> {
		const sensor = ownership.resource(sensorId);
		const record = may(who, "see past", sensor) ? await sensors.removals.lookUp(sensorId) : undefined;
		if (record === undefined) return undefined;
		const summary = summarise(record, { level: () => "none" });
		const attributes = summary.attributes.filter(({ attribute_id, last_value }) =>
			knowsSignal(who, sensor, attribute_id, last_value?.timestamp),
		);
		return { ...summary, attributes };
	}

	const identityOf = (personId: string): Identity => accounts.roles.identityOf(personId);
	const inRooms = new RoomViews({ identityOf, ownership, resolve, store, database: database.ref });
	const start = async (): Promise<void> => {
		await store.load();
		await inRooms.load();
	};

	return parts.make(
		{
			workers: [worker("ViewBook", () => ({ start }))],
			caches: { views: (ids) => store.load(ids), room_views: (ids) => inRooms.load(ids) },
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
			inRooms,
			show,
			/** Returns the views of a caller's account, oldest first. */
			list: async (who: Identity, owner: string) => {
				const context = { store, database: database.ref, gate: database.gate };
				await convertPreferenceViews(context, owner, (sensorId) => findSensor(who, sensorId));
				return (await store.of(owner)).map((row) => show(who, row));
			},
		},
	);
}

export type ViewsPart = ReturnType<typeof viewsPart>;
