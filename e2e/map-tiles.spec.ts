import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { DEMO } from "./fixtures/routes.ts";
import { expect, test } from "./fixtures/test.ts";
import { greenPixel } from "./fixtures/textured-model.ts";

test.use({
	// biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
	settings: async ({}, use) => {
		const tiles = createServer((_request, response) => response.end(greenPixel())).listen(0, "127.0.0.1");
		await once(tiles, "listening");
		const { port } = tiles.address() as AddressInfo;
		await use({ ...DEMO, MAP_TILES: `http://127.0.0.1:${port}/{z}/{x}/{y}.png © <b>Local</b> tiles` });
		tiles.close();
	},
});

test("the map shows the tiles of the configured server, with their attribution as text", async ({
	context,
}) => {
	// The test's own page must not contact another host.
	const page = await context.newPage();
	await page.goto("/lobby/location");
	await expect(page.locator(".leaflet-tile-loaded").first()).toHaveAttribute("src", /\/\d+\/\d+\/\d+\.png$/);
	await expect(page.locator(".caption")).toContainText("© <b>Local</b> tiles");
	await expect(page.getByRole("link", { name: "Add streets" })).toBeHidden();
});
