import { appendFileSync, cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { platformNode } from "../bin/platform-node.mjs";
import { buildWeb, ROOT, requirePlatformNode, run } from "./prepare.mjs";

const DIST = path.join(ROOT, "dist");

/** Files that the compiled program reads at run time. Each is copied to the same relative path in `dist`. */
const RESOURCES = [
	"apps/server/package.json",
	"apps/web/dist",
	"packages/iroh-wasm/built/iroh_bg.wasm",
	"packages/simulator/recordings",
	"packages/simulator/scenarios",
];

/** Packages that are bundled through CSS. Vite only lists the licences of packages that scripts import. */
const STYLES = ["daisyui", "tailwindcss"];

/** Builds `dist`, which contains the server, the web UI and the client of the installed package. */
function build() {
	requirePlatformNode();
	buildWeb();
	rmSync(DIST, { recursive: true, force: true });
	run(platformNode(), ["scripts/compile.mjs"]);
	for (const resource of RESOURCES)
		cpSync(path.join(ROOT, resource), path.join(DIST, resource), { recursive: true });
	const crates = readFileSync(path.join(ROOT, "packages/iroh-wasm/built/licenses.txt"), "utf8");
	appendFileSync(path.join(DIST, "apps/web/dist/licenses.md"), `\n## ${crates}`);
	for (const name of STYLES) {
		const licence = readFileSync(path.join(ROOT, "node_modules", name, "LICENSE"), "utf8");
		appendFileSync(path.join(DIST, "apps/web/dist/licenses.md"), `\n## ${name}\n\n${licence.trim()}\n`);
	}
}

const { devDependencies } = JSON.parse(readFileSync(path.join(ROOT, "package.json"), "utf8"));
const hasTools = Object.keys(devDependencies).every((name) =>
	existsSync(path.join(ROOT, "node_modules", name)),
);
// The build needs the development dependencies. A checkout without them runs from source.
// `npx sensocto` in a checkout also runs this script, but does not use `dist`.
const isNpxInCheckout = process.env.npm_command === "exec" && process.env.INIT_CWD?.startsWith(ROOT);
if (hasTools && !isNpxInCheckout) build();
