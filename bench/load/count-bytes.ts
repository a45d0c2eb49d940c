import { gzipSync } from "node:zlib";
import type { Page } from "@playwright/test";

/** Counts a page's responses from now on. Returns a function that sums their bytes, with gzip where the server compresses. */
export function countBytes(page: Page): () => Promise<number> {
	const bodies: Promise<number>[] = [];
	page.on("response", (response) => {
		const sizeOf = async (): Promise<number> => {
			const body = await response.body();
			return response.headers()["content-encoding"] === undefined ? body.length : gzipSync(body).length;
		};
		// A redirect has no body.
		bodies.push(sizeOf().catch(() => 0));
	});
	return async () => (await Promise.all(bodies)).reduce((sum, size) => sum + size, 0);
}
