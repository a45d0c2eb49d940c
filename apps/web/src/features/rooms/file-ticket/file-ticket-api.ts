import { ApiError } from "../../../api/api-error.ts";
import { rest } from "../../../api/rest-client.ts";

/** A file by its content hash, or an upload by its URL path. */
export type TicketFile = { readonly hash: string } | { readonly source: string };

let hasIroh: Promise<boolean> | undefined;

async function hashOf(file: TicketFile): Promise<string | null> {
	if ("hash" in file) return file.hash;
	const response = await fetch(file.source, { method: "HEAD", cache: "no-store" });
	if (!response.ok) throw ApiError.fromResponse(response.status, "");
	return response.headers.get("x-content-hash");
}

/** REST calls for the tickets with which Iroh's tools download a file. */
export const fileTicketApi = {
	/** Whether the server issues tickets. The answer is the same for all rooms. */
	isOffered(roomId: string): Promise<boolean> {
		hasIroh ??= rest.request<{ has_iroh?: true }>(`/api/rooms/${roomId}/leader`).then(
			({ has_iroh }) => has_iroh === true,
			() => false,
		);
		return hasIroh;
	},
	async issue(file: TicketFile): Promise<string | null> {
		return (await rest.request<{ ticket: string | null }>(`/api/blobs/${await hashOf(file)}/ticket`)).ticket;
	},
};
