import type { Control, RoomAudience } from "@sensocto/protocol";

/** An attribute that a sensor declares. */
export interface AttributeDescription {
	/** Type from the attribute catalogue, e.g. `ecg`. It states the type's unit, unless `unit` is set. */
	attribute_type?: string;
	/** Like `attribute_type`, for a device that does not know the unit of its numbers. */
	suggested_type?: string;
	/** Samples per second. Omit it for a signal without a regular rate. */
	sampling_rate?: number;
	unit?: string;
	display_name?: string;
	/** Set when the device computes it from other measurements. */
	provenance?: "derived";
	/** Makes the signal a control, which accepts commands; see `DurableStream.onCommand`. */
	control?: Control;
}

/** The description that a sensor sends when it joins. */
export interface SensorIdentity {
	/** 1–255 bytes; may contain `:`. */
	sensorId: string;
	sensorName: string;
	sensorType: string;
	connectorId: string;
	connectorName: string;
	connectorType: string;
	/** Keyed by attribute ID. */
	attributes: Readonly<Record<string, AttributeDescription>>;
	provenance: "real" | "simulated" | "replayed";
	/** Attribution of recorded data, at most 300 characters. */
	source?: string;
	/** Hardware address, such as `A4:C1:38:0B:5E:ED`. Only the sensor's owner and admins see it. */
	macAddress?: string;
	/** Access token. Can be empty if the server does not require one. */
	bearerToken?: string;
	/**
	 * ID of a room that sees the sensor only while it is connected. The room then loses its history, and the user is
	 * missing from the host's reports. To take part in a session, use `SensoctoApi.sharing`.
	 */
	roomId?: string;
	/** The room's settings that were shown to the user. Their consent covers no wider audience. */
	audience?: RoomAudience;
}

/** Sampling rate above which an attribute counts as a waveform, in Hz. */
export const WAVEFORM_HZ = 10;

/** Returns an attribute's declared rate in Hz, or 1 if the attribute was not declared. */
export function samplingRate(identity: SensorIdentity, attributeId: string): number {
	return identity.attributes[attributeId]?.sampling_rate ?? 1;
}

/** Returns the join parameters for a sensor channel. */
export function sensorJoinParams(identity: SensorIdentity): Record<string, unknown> {
	const entries = Object.entries(identity.attributes);
	return {
		connector_id: identity.connectorId,
		connector_name: identity.connectorName,
		connector_type: identity.connectorType,
		sensor_id: identity.sensorId,
		sensor_name: identity.sensorName,
		sensor_type: identity.sensorType,
		attributes: Object.fromEntries(entries.map(([id, about]) => [id, { attribute_id: id, ...about }])),
		sampling_rate: Math.max(1, ...entries.map(([, about]) => about.sampling_rate ?? 0)),
		batch_size: 5,
		bearer_token: identity.bearerToken ?? "",
		provenance: identity.provenance,
		...(identity.source === undefined ? {} : { source: identity.source }),
		...(identity.macAddress === undefined ? {} : { mac_address: identity.macAddress }),
		...(identity.roomId === undefined ? {} : { room_id: identity.roomId }),
		...(identity.audience === undefined ? {} : { audience: identity.audience }),
	};
}
