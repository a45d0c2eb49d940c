import type {
	formulaPreviewRequestSchema,
	formulaPreviewSchema,
	newFormulaSchema,
	ResponseBody,
	SavedFormula,
} from "@sensocto/protocol/schemas";
import type { z } from "zod";
import { rest } from "./rest-client.ts";

export type { SavedFormula };

/** Input for creating or replacing a formula. */
export type NewFormula = z.input<typeof newFormulaSchema>;

/** Input for a preview. Without an expression, the server only measures the inputs. */
export type PreviewRequest = z.input<typeof formulaPreviewRequestSchema>;

type Response = { formula: SavedFormula };

const at = (id: string): string => `/api/formulas/${encodeURIComponent(id)}`;

/** REST calls for the user's formulas. */
export const formulaApi = {
	list: async () => (await rest.request<{ formulas: SavedFormula[] }>("/api/formulas")).formulas,
	show: async (id: string) => (await rest.request<Response>(at(id))).formula,
	create: async (body: NewFormula) =>
		(await rest.request<Response>("/api/formulas", { method: "POST", body })).formula,
	change: async (id: string, body: NewFormula) =>
		(await rest.request<Response>(at(id), { method: "PATCH", body })).formula,
	remove: (id: string) => rest.request(at(id), { method: "DELETE" }),
	preview: (body: PreviewRequest, signal?: AbortSignal) =>
		rest.request<ResponseBody<typeof formulaPreviewSchema>>("/api/formulas/preview", {
			method: "POST",
			body,
			signal,
		}),
};
