import type {
	MessageMapping,
	newMessageMappingSchema,
	ScaleConversion,
	UnrecognisedMessage,
} from "@sensocto/protocol/schemas";
import type { z } from "zod";
import { rest } from "./rest-client.ts";

export type { MessageMapping, ScaleConversion, UnrecognisedMessage };

type Changed = { conversions: ScaleConversion[] };

const conversionsOf = ({ conversions }: Changed): ScaleConversion[] => conversions;

/** REST calls for unrecognised device messages and their mappings. */
export const messageApi = {
	unrecognised: async (): Promise<readonly UnrecognisedMessage[]> =>
		(await rest.request<{ messages: UnrecognisedMessage[] }>("/api/unrecognised-messages")).messages,
	mappings: async (): Promise<readonly MessageMapping[]> =>
		(await rest.request<{ mappings: MessageMapping[] }>("/api/message-mappings")).mappings,
	map: (body: z.input<typeof newMessageMappingSchema>) =>
		rest.request<Changed>("/api/message-mappings", { method: "POST", body }).then(conversionsOf),
	unmap: (id: string) =>
		rest
			.request<Changed>(`/api/message-mappings/${encodeURIComponent(id)}`, { method: "DELETE" })
			.then(conversionsOf),
};
