import { Ref } from "@sensocto/supervision";
import type { MirrorsPart } from "../domain/mirrors/part.ts";
import type { ReadingPart } from "../domain/reading/part.ts";
import type { RoomsPart } from "../domain/rooms/part.ts";
import type { SensorIndexPart } from "../domain/sensor-index/part.ts";
import type { SensorsPart } from "../domain/sensors/part.ts";
import type { ClusterPart } from "../infrastructure/cluster/part.ts";
import { uuidV7 } from "../infrastructure/database/uuid-v7.ts";
import { type Base, worker } from "../part.ts";
import type { DevicesPart } from "../web/devices/part.ts";
import { Originals } from "./originals.ts";
import { Replays } from "./replays.ts";

interface Dependencies {
	readonly cluster: ClusterPart;
	readonly devices: DevicesPart;
	readonly mirrors: MirrorsPart;
	readonly reading: ReadingPart;
	readonly rooms: RoomsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
}

/** Replays recordings and imported sensors as live data. */
export function replaysPart(
	{ clock, log, parts, retries }: Base,
	{
		cluster,
		mirrors,
		devices,
		reading,
		sensorIndex: { ownership, registry, idResolver },
		rooms,
		sensors,
	}: Dependencies,
) {
	const { removals } = sensors;
	const replays = new Ref<Replays>("the replay service");
	const context = {
		clock,
		log,
		ownership,
		registry,
		removals,
		retries,
		join: devices.joinSensor,
		newId: () => uuidV7(clock.now()),
		stamp: (id: string) => cluster.peers.stamp(id),
		onSensor: sensors.onChange,
		originals: new Originals({ idResolver, registry, retries, opener: reading.opener }),
		rooms: rooms.store,
		settled: mirrors.flushHistory,
		// In a cluster, a replay sensor in the registry may still be playing on another node, so only the node responsible
		// for it cleans it up.
		isAbandoned: cluster.node && ((id: string) => mirrors.isResponsible(id)),
	};
	return parts.make(
		{
			workers: [worker("Replays", () => new Replays(context), replays)],
		},
		{ ref: replays },
	);
}
