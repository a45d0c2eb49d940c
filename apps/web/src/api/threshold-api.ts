import type { newThresholdSchema, Threshold, thresholdChangeSchema } from "@sensocto/protocol/schemas";
import type { z } from "zod";
import { rest } from "./rest-client.ts";

export type { Threshold };

/** Input for creating a threshold. */
export type NewThreshold = z.input<typeof newThresholdSchema>;

/** Input for updating a threshold. */
export type ThresholdChange = z.input<typeof thresholdChangeSchema>;

const at = (id: string): string => `/api/me/thresholds/${encodeURIComponent(id)}`;

/** REST calls for the user's thresholds. */
export const thresholdApi = {
	list: async (): Promise<readonly Threshold[]> =>
		(await rest.request<{ thresholds: Threshold[] }>("/api/me/thresholds")).thresholds,
	set: (threshold: NewThreshold) =>
		rest.request<{ threshold: Threshold }>("/api/me/thresholds", { method: "POST", body: threshold }),
	change: (id: string, change: ThresholdChange) =>
		rest.request<{ threshold: Threshold }>(at(id), { method: "PATCH", body: change }),
	test: (id: string) => rest.request<{ webhook_response?: string }>(`${at(id)}/test`, { method: "POST" }),
	remove: (id: string) => rest.request(at(id), { method: "DELETE" }),
};
