#!/usr/bin/env node
import { existsSync } from "node:fs";
import { launch } from "./launch.mjs";

// In a checkout, prefer the source, because the compiled output may be out of date.
const source = new URL("../apps/server/src/cli/sensocto.ts", import.meta.url);
const compiled = new URL("../dist/apps/server/src/cli/sensocto.js", import.meta.url);

try {
	// npm may be configured not to run the build script of a package from git.
	if (!existsSync(source) && !existsSync(compiled))
		throw new Error(
			"Sensocto was installed without its build. Run `npm ci` and `npm pack` in a checkout, and install that file.",
		);
	launch(existsSync(source) ? source : compiled, process.argv.slice(2));
} catch (error) {
	console.error(error.message);
	process.exitCode = 1;
}
