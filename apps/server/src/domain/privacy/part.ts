import type { Base } from "../../part.ts";
import { isGuestId } from "../../policy/identity.ts";
import { effectiveTerms } from "../../policy/sharing.ts";
import type { RecordingsPart } from "../recordings/part.ts";
import type { RoomsPart } from "../rooms/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { SensorsPart } from "../sensors/part.ts";
import { OwnSensors } from "./own-sensors.ts";

interface Dependencies {
	readonly recordings: RecordingsPart;
	readonly rooms: RoomsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
}

/** Shows people who can see and record their sensors, and applies the rooms' retention setting for guests. */
export function privacyPart({ parts }: Base, dependencies: Dependencies) {
	const {
		sensorIndex,
		recordings: { recordings },
		rooms: { rows, store },
		sensors,
	} = dependencies;
	const { audience, ownership, registry } = sensorIndex;
	const ownSensors = new OwnSensors({ grantRows: rows.grants, ownership, recordings, registry, store });

	const isRestricted = new WeakMap<SensorRecord, boolean>();
	sensors.recorder.shouldStore = (record) => {
		const { owner, rooms } = ownership.resource(record.id);
		if (owner === null || !isGuestId(owner)) return true;
		const terms = Array.from(rooms, ([room, sharing]) => effectiveTerms(room, sharing.terms));
		// If the sensor is in no room, keep the previous value: the storage terms of its last room still apply.
		if (terms.length > 0)
			isRestricted.set(
				record,
				terms.some(({ isStored }) => !isStored),
			);
		return isRestricted.get(record) !== true || recordings.recordersOf(record.id).length > 0;
	};
	const changed = (sensorId: string): void => {
		const record = registry.lookup(sensorId);
		if (record !== undefined) sensors.recorder.refresh(record);
		ownSensors.changed(sensorId);
	};
	audience.onAnyChange(changed);
	recordings.listeners.add(changed);

	return parts.make(
		{
			viewerFeed: (viewer, { directory }) => (directory === false ? undefined : ownSensors.feed(viewer)),
		},
		{ ownSensors },
	);
}
