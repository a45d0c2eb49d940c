import type { RoomAudience, Scale, SensorSummary } from "@sensocto/protocol";
import type {
	linkedSensorSchema,
	ResponseBody,
	removalSchema,
	SampleEdit,
	sensorAccessSchema,
	sensorHardwareSchema,
} from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

/** A sensor's ownership and access, relative to the current user. */
export type SensorAccess = ResponseBody<typeof sensorAccessSchema>;

/** A sensor's MAC address and type. */
export type SensorHardware = ResponseBody<typeof sensorHardwareSchema>;

/** Who can see a sensor besides its owner. */
export type Visibility = SensorAccess["visibility"];

/** Editable sensor settings. Omitted fields are unchanged; null restores the device's value. */
export interface SensorChange {
	readonly sensor_name?: string | null;
	readonly color?: string | null;
	readonly hidden?: boolean;
	readonly mac_address?: string | null;
	readonly visibility?: Visibility;
	readonly public_history?: "all";
}

/** Editable attribute settings, with the same rules as {@link SensorChange}. */
export interface AttributeChange {
	readonly display_name?: string | null;
	readonly color?: string | null;
	readonly unit?: string | null;
	readonly type?: string | null;
	readonly min?: number | null;
	readonly max?: number | null;
}

/** Deleted samples that can still be restored. */
type Removal = ResponseBody<typeof removalSchema>;

/** A sensor that is linked to another. */
export type LinkedSensor = ResponseBody<typeof linkedSensorSchema>;

/** A selection of samples, in server time. Without an end time it is open-ended. */
export interface SampleRange {
	readonly attribute?: string;
	readonly from?: number;
	readonly to?: number;
}

const at = (id: string, rest = ""): string => `/api/sensors/${encodeURIComponent(id)}${rest}`;

/** Applies a change and returns the updated sensor. */
const changed = async (path: string, body: object): Promise<SensorSummary> =>
	(await rest.request<{ sensor: SensorSummary }>(path, { method: "PATCH", body })).sensor;

/** REST calls for sensor owners. */
export const sensorApi = {
	access: (id: string) => rest.request<SensorAccess>(at(id, "/access")),
	hardware: (id: string) => rest.request<SensorHardware>(at(id, "/hardware")),
	change: (id: string, body: SensorChange) => changed(at(id), body),
	changeAttribute: (id: string, attribute: string, body: AttributeChange) =>
		changed(at(id, `/attributes/${encodeURIComponent(attribute)}`), body),
	/** Confirms the inferred offset of the device's clock, or withdraws the confirmation. */
	confirmClock: (id: string, confirmed: boolean) => changed(at(id, "/clock"), { confirmed }),
	/** Pauses or resumes sharing with a room, consents to its privacy settings, or changes how much history it can read. */
	changeSharing: (
		id: string,
		roomId: string,
		body: {
			agree?: true;
			paused?: boolean;
			history?: "all" | "since_added";
			audience?: RoomAudience | undefined;
		},
	) => rest.request(at(id, `/rooms/${roomId}`), { method: "PATCH", body }),
	pauseEverywhere: (id: string) => rest.request(at(id, "/pause"), { method: "POST" }),
	withdraw: (id: string, roomId: string) => rest.request(at(id, `/rooms/${roomId}`), { method: "DELETE" }),
	offer: async (id: string) =>
		(await rest.request<{ offer: { email: string } | null }>(at(id, "/offer"))).offer?.email,
	makeOffer: (id: string, email: string) =>
		rest.request(at(id, "/offer"), { method: "PUT", body: { email } }),
	withdrawOffer: (id: string) => rest.request(at(id, "/offer"), { method: "DELETE" }),
	links: async (id: string) => (await rest.request<{ links: LinkedSensor[] }>(at(id, "/links"))).links,
	link: (id: string, other: string, relation: LinkedSensor["relation"]) =>
		rest.request(at(id, `/links/${encodeURIComponent(other)}`), { method: "PUT", body: { relation } }),
	unlink: (id: string, other: string) =>
		rest.request(at(id, `/links/${encodeURIComponent(other)}`), { method: "DELETE" }),
	removals: async (id: string) =>
		(await rest.request<{ removals: Removal[] }>(at(id, "/removals?clock=server"))).removals,
	edits: (id: string) =>
		rest.request<{ edits: SampleEdit[]; replaced: number }>(at(id, "/edits?clock=server")),
	undoEdit: (id: string, edit: string) =>
		rest.request(at(id, `/edits/${edit}/undo?clock=server`), { method: "POST", body: {} }),
	removeSamples: (id: string, range: SampleRange) => {
		const query = new URLSearchParams(Object.entries(range).map(([key, value]) => [key, String(value)]));
		return rest.request(at(id, `/samples?clock=server&${query}`), { method: "DELETE" });
	},
	remove: (id: string) => rest.request(at(id), { method: "DELETE" }),
	removeNotes: (id: string) => rest.request(at(id, "/notes"), { method: "DELETE" }),
	shiftSamples: (id: string, body: SampleRange & { by_ms: number }) =>
		rest.request(at(id, "/samples/shift?clock=server"), { method: "POST", body }),
	/** @param clock the server names the samples that a new scale affects by their device times */
	rescaleSamples: (id: string, body: SampleRange & Scale, clock: "server" | "device" = "server") =>
		rest.request<{ samples: number }>(at(id, `/samples/rescale?clock=${clock}`), { method: "POST", body }),
	markMissing: (id: string, body: SampleRange & { min?: number; max?: number }) =>
		rest.request(at(id, "/samples/missing?clock=server"), { method: "POST", body }),
};
