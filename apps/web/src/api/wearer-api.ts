import type { Assignment, WornAudience } from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

const pathOf = (sensorId: string, recordingId: string): string =>
	`/api/sensors/${encodeURIComponent(sensorId)}/wearers/${recordingId}`;

/** REST calls for the wearers of sensors in a session or recording. */
export const wearerApi = {
	assign: (sensorId: string, recordingId: string, body: Assignment) =>
		rest.request(pathOf(sensorId, recordingId), { method: "PUT", body }),
	unassign: (sensorId: string, recordingId: string) =>
		rest.request(pathOf(sensorId, recordingId), { method: "DELETE" }),
	setAudience: (recordingId: string, audience: WornAudience) =>
		rest.request(`/api/me/worn/${recordingId}`, { method: "PATCH", body: { audience } }),
};
