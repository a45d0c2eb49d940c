import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Browser, chromium } from "@playwright/test";
import { CHROMIUM_ARGS, chromiumPath } from "../../e2e/fixtures/chromium.ts";
import { Unavailable } from "../benchmark.ts";

/** Throws `Unavailable` if the web UI is not built. */
export function requireWebUi(root: string): void {
	const dist = process.env.WEB_DIST ?? join(root, "apps", "web", "dist");
	if (!existsSync(join(dist, "index.html"))) throw new Unavailable("the web UI is not built: npm run build");
}

/** Starts a headless browser. Throws `Unavailable` if none is installed or the web UI is not built. */
export async function startBrowser(root: string, args: readonly string[] = []): Promise<Browser> {
	const executablePath = chromiumPath();
	if (executablePath === undefined) throw new Unavailable("no Chromium; install it or set CHROMIUM");
	requireWebUi(root);
	return chromium.launch({ executablePath, args: [...CHROMIUM_ARGS, ...args] });
}
