import type { RoomAudience } from "@sensocto/protocol";
import type { pairedPhoneSchema, ResponseBody } from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

/** The key of a paired phone, with its person and its room. */
export type PhonePairing = ResponseBody<typeof pairedPhoneSchema>;

const pathOf = (roomId: string): string => `/api/rooms/${encodeURIComponent(roomId)}/phone`;

/** Pairs a phone with a person in a room. The phone itself calls `useCode`, `share` and `state`. */
export const phoneApi = {
	createLink: (roomId: string) =>
		rest.request<{ path: string; expires_at: string }>(pathOf(roomId), { method: "POST" }),
	disconnect: (roomId: string) => rest.request(pathOf(roomId), { method: "DELETE" }),
	useCode: (code: string) =>
		rest.request<PhonePairing>("/api/auth/phone", { method: "POST", body: { code } }),
	share: (key: string, audience: RoomAudience) =>
		rest.request("/api/auth/phone/share", { method: "POST", body: { key, audience } }),
	state: (key: string) =>
		rest.request<{
			has_session: boolean;
			session_end_ms: number | null;
			is_paused: boolean;
			audience: RoomAudience;
			needs_consent: boolean;
			server_time_ms: number;
		}>("/api/auth/phone/state", {
			method: "POST",
			body: { key },
		}),
};
