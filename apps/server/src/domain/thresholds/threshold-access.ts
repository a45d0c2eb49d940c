import { isOutOfReach, type SensorSummary } from "@sensocto/protocol";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { SensorResource } from "../../policy/resources.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import { withoutValue } from "./alarm-state.ts";
import type { Threshold } from "./thresholds.ts";

/** Why a threshold's owner gets none of its sensor's samples. */
export type Barrier = "not_shared" | "sensor_gone";

/** The present access of a threshold's owner to its sensor. */
export interface ThresholdAccess {
	barrier(threshold: Threshold): Barrier | null;
	/** Whether the owner may see the sensor's id and name. */
	knowsSensor(threshold: Threshold): boolean;
	/** Returns a test of whether the owner may see the sample with a device time in ms. */
	sampleFilter(threshold: Threshold): (deviceMs: number) => boolean;
}

/** Dependencies of {@link policyAccess}. */
export interface PolicyAccessContext {
	readonly identityOf: (personId: string) => Identity;
	readonly resourceOf: (sensorId: string) => SensorResource;
	readonly opener: Pick<SignalOpener, "lastValueFilter">;
	readonly isDeleted: (sensorId: string) => boolean;
	/** Returns undefined for a sensor that is no formula. */
	readonly formulaStatus?: (sensorId: string) => SensorSummary["formula_status"];
	/** Returns the sensors that a formula reads, and none for another sensor. */
	readonly inputsOf?: (sensorId: string) => readonly string[];
}

/** Returns the access that the policy gives to the owners of thresholds. */
export function policyAccess({
	formulaStatus,
	identityOf,
	inputsOf,
	isDeleted,
	opener,
	resourceOf,
}: PolicyAccessContext): ThresholdAccess {
	return {
		barrier({ owner, sensorId }) {
			if (sensorId === "") return "sensor_gone";
			if (!may(identityOf(owner), "see", resourceOf(sensorId))) return "not_shared";
			const status = formulaStatus?.(sensorId);
			if (status === "input_not_readable") return "not_shared";
			if (status === "input_deleted" || isDeleted(sensorId)) return "sensor_gone";
			// During a pause, a formula keeps its past values, but gets no new ones.
			const isPaused = inputsOf?.(sensorId).some((id) => !may(identityOf(owner), "see", resourceOf(id)));
			return isPaused ? "not_shared" : null;
		},
		knowsSensor: ({ owner, sensorId }) => may(identityOf(owner), "see past", resourceOf(sensorId)),
		sampleFilter: ({ owner, sensorId }) => opener.lastValueFilter(identityOf(owner), sensorId),
	};
}

/** Returns a threshold without the parts that its owner may not see now. Every response and notification uses it. */
export function visiblePart(threshold: Threshold, access: ThresholdAccess): Threshold {
	const { alarm, sensorId } = threshold;
	const barrier = access.barrier(threshold);
	if (barrier === null) {
		const isHidden = alarm?.sampleTime !== undefined && !access.sampleFilter(threshold)(alarm.sampleTime);
		const reason = isOutOfReach(threshold.reason) ? "no_value" : threshold.reason;
		return { ...threshold, reason, alarm: isHidden ? withoutValue(alarm) : alarm };
	}
	return {
		...threshold,
		sensorId: access.knowsSensor(threshold) ? sensorId : "",
		reason: barrier,
		rescaling: null,
		alarm: alarm?.reason ? { ...alarm, reason: barrier, silentSince: undefined } : null,
	};
}
