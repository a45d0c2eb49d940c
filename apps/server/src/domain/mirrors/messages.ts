import type { AttentionLevel, SensorSummary } from "@sensocto/protocol";
import type { Visibility } from "../../policy/resources.ts";
import type { AttributeMeta } from "../samples/attribute.ts";

/** When and how a node became the owner of a sensor. */
export interface Tenure {
	/**
	 * Server time in ms at which the node became the owner. It is always greater than the previous owner's. If two nodes
	 * claim a sensor, the one with the later time wins.
	 */
	readonly since: number;
	/** Server times of the recent moves that disconnected a device from another node. */
	readonly evictions: readonly number[];
}

/** A sensor's state, as announced by the node that owns it. With the status `offline`, the node gives up ownership. */
export interface SensorNotice extends Tenure {
	readonly summary: SensorSummary;
	readonly connectorType: string | null;
	readonly isStored: boolean;
	/** The person who owns the sensor. Used only while the sensor has no row in the database. */
	readonly owner: string | null;
	readonly visibility: Visibility;
}

/** A node's subscription to a sensor that another node owns. It replaces the previous subscription to that sensor. */
export interface SensorSubscription {
	readonly id: string;
	readonly level: AttentionLevel;
	/** Ids of the attributes to send; `*` stands for all. */
	readonly attributes: readonly string[];
	/** Time of the newest sample in the mirror, by attribute. */
	readonly after: readonly (readonly [attributeId: string, time: number])[];
}

/** Announces which attribute a stream number refers to, before binary frames use the number. */
export interface StreamNotice {
	readonly stream: number;
	readonly sensorId: string;
	readonly attributeId: string;
	readonly type: string;
	readonly meta: AttributeMeta;
	/**
	 * Id of the attribute's ring buffer. It changes when the owner node replaces the ring, e.g. after samples were
	 * deleted.
	 */
	readonly ring: string;
	readonly movedMs: number;
	/** Whether the ring began on an earlier owner node, so that its samples can be older than the connection. */
	readonly isInherited?: boolean;
}
