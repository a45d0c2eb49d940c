import { readAttributeName, SensoctoError } from "@sensocto/protocol";
import type { Ref } from "@sensocto/supervision";
import type { SystemLoad } from "../../domain/load/system-load.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { SensorsStateAgent } from "../../domain/sensors/listing/sensors-state-agent.ts";
import { knowsSignal } from "../../policy/computed-values.ts";
import type { Identity } from "../../policy/identity.ts";
import { readableRanges } from "../../policy/may.ts";
import type { SensorResource } from "../../policy/resources.ts";
import type { TimeRange } from "../../storage/history/read/stored-hours.ts";

/** Retry delay for a history request that was rejected because memory is low, in s. */
const MEMORY_RETRY_S = 10;

export interface HistoryAccessContext {
	readonly directory: Ref<SensorsStateAgent>;
	readonly load: SystemLoad;
	readonly ownership: Pick<Ownership, "resource">;
	/** Server time minus device time of a sensor in ms; 0 if unknown. */
	readonly clockOffset: (sensorId: string) => number;
}

interface HistoryAccess {
	readonly sensor: SensorResource;
	readonly attributeId: string;
	/** The times that the caller may read, in device time. */
	readonly readable: readonly TimeRange[];
	/** Whether the caller may learn that the signal exists even without a readable sample. */
	readonly isKnown: () => boolean;
}

/** Returns a caller's access to the history of one signal. @throws SensoctoError `memory_short` */
export function historyAccess(
	context: HistoryAccessContext,
	who: Identity,
	{ attribute, id }: { attribute: string; id: string },
): HistoryAccess {
	if (context.load.memoryCritical) throw new SensoctoError("memory_short", { retry_after: MEMORY_RETRY_S });
	const sensor = context.ownership.resource(id);
	const attributeId = readAttributeName(attribute)?.id ?? attribute;
	const isKnown = (): boolean => {
		const attributes = context.directory.peek()?.get(id)?.attributes;
		const listed = attributes?.find((each) => each.attribute_id === attributeId);
		return knowsSignal(who, sensor, attributeId, listed?.last_value?.timestamp);
	};
	return { attributeId, isKnown, sensor, readable: readableRanges(who, sensor, context.clockOffset(id)) };
}
