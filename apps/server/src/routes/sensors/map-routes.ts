import { z } from "zod";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

const tilesSchema = z.object({ url: z.string(), attribution: z.string() }).nullable();

/** Registers the route that returns `MAP_TILES`. It is not public, because the URL can contain a provider's key. */
export function mapRoutes(app: TypedApp, tiles: z.infer<typeof tilesSchema>): void {
	app.get(
		"/api/map-tiles",
		{
			config: { permission: "platform:see", audit: { exempt: "no personal data" } },
			schema: {
				summary: "Get the tile URL and attribution of maps",
				tags: ["sensors"],
				response: { 200: z.object({ tiles: tilesSchema }) },
			},
		},
		() => ({ tiles }),
	);
}
