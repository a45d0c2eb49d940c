import { z } from "zod";
import { flag, list } from "../../setting-kinds.ts";

/** The host must be valid in a content security policy, and the map fills in no other placeholders. */
function isTileUrl(url: string): boolean {
	const placeholders = url
		.match(/\{.*?\}/g)
		?.sort()
		.join("");
	return /^https?:\/\/[a-z\d.-]+(:\d+)?\//i.test(url) && URL.canParse(url) && placeholders === "{x}{y}{z}";
}

/** Settings for running behind a reverse proxy, and for the content that pages load from other hosts. */
export const httpSettings = {
	MAP_TILES: z
		.string()
		.transform((text) => {
			const [url = "", ...words] = text.trim().split(/\s+/);
			return { url, attribution: words.join(" ") };
		})
		.refine(({ attribution, url }) => isTileUrl(url) && attribution !== "", {
			error:
				"expected an HTTP or HTTPS URL with {z}, {x}, {y} and no other placeholder, then a space and the attribution",
		})
		.optional()
		.describe(
			"Tile URL and attribution for [street maps](web-ui.md#maps). Tiles reveal the viewed positions to their server.",
		),
	METRICS_LOCAL: flag
		.optional()
		.describe(
			"Whether `/metrics` accepts loopback requests without a token. Unsafe behind a reverse proxy on the same machine. Default: true only in open mode.",
		),
	TRUSTED_PROXIES: list.describe(
		"Comma-separated IP addresses or networks of proxies whose `X-Forwarded-For` and `X-Forwarded-Proto` headers are trusted.",
	),
};
