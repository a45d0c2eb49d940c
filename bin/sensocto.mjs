#!/usr/bin/env node
import { existsSync } from "node:fs";
import { launch } from "./launch.mjs";

// In a checkout, prefer the source, because the compiled output may be out of date.
const source = new URL("../apps/server/src/cli/sensocto.ts", import.meta.url);
const compiled = new URL("../dist/apps/server/src/cli/sensocto.js", import.meta.url);

try {
	launch(existsSync(source) ? source : compiled, process.argv.slice(2));
} catch (error) {
	console.error(error.message);
	process.exitCode = 1;
}
