import { readFileSync } from "node:fs";
import path from "node:path";
import { initSync } from "../built/iroh.js";

let isLoaded = false;

/** Loads the module from disk, which its classes require. Repeated calls are free. */
export function loadIroh(): void {
	if (isLoaded) return;
	initSync({ module: readFileSync(path.join(import.meta.dirname, "../built/iroh_bg.wasm")) });
	isLoaded = true;
}
