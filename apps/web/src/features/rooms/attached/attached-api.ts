import type { AttachedRecording } from "@sensocto/protocol/schemas";
import { saveDownload } from "../../../api/export-api.ts";
import { type Import, importApi } from "../../../api/import-api.ts";
import { rest } from "../../../api/rest-client.ts";

/** Interval between requests for the state of an import, in ms. */
const POLL_MS = 500;

const at = (roomId: string, ...parts: string[]): string =>
	["/api/rooms", ...[roomId, "recordings", ...parts].map(encodeURIComponent)].join("/");

/** REST calls for the recordings that are attached to a room. */
export const attachedApi = {
	list: async (roomId: string) =>
		(await rest.request<{ recordings: AttachedRecording[] }>(at(roomId))).recordings,
	attach: (roomId: string, recordingId: string) =>
		rest.request(at(roomId), { method: "POST", body: { recording_id: recordingId } }),
	remove: (roomId: string, id: string) => rest.request(at(roomId, id), { method: "DELETE" }),
	download: (roomId: string, id: string) => saveDownload(at(roomId, id, "file")),

	/** Imports a recording as sensors of the user. Resolves when the import has ended. */
	async import(roomId: string, id: string): Promise<Import> {
		let latest = (await rest.request<{ import: Import }>(at(roomId, id, "import"), { method: "POST" }))
			.import;
		while (latest.state === "waiting" || latest.state === "running") {
			await new Promise((resolve) => setTimeout(resolve, POLL_MS));
			latest = await importApi.show(latest.id);
		}
		return latest;
	},
};
