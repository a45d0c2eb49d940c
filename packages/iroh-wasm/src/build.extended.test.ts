import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { findProgram } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { BUILT, build } from "./build.ts";

// The bytes depend on the versions of the Rust and C compilers.
it.skipIf(!findProgram("wasm-bindgen"))(
	"rebuilds a module with the same classes and licences",
	{ timeout: 3_600_000 },
	() => {
		const folder = mkdtempSync(path.join(tmpdir(), "sensocto-iroh-"));
		onTestFinished(() => rmSync(folder, { recursive: true }));
		build(folder);
		const describe = (from: string) => ({
			classes: readFileSync(path.join(from, "iroh.d.ts"), "utf8").split("InitInput")[0],
			licences: readFileSync(path.join(from, "licenses.txt"), "utf8"),
		});
		expect(describe(folder)).toEqual(describe(BUILT));
		expect(WebAssembly.validate(readFileSync(path.join(folder, "iroh_bg.wasm")))).toBe(true);
	},
);
