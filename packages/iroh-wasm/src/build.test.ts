import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { BUILT, sourcesHash } from "./build.ts";

const read = (name: string) => readFileSync(path.join(BUILT, name), "latin1");

it("has a module that was built from the current sources", () => {
	expect(read("sources.sha256"), "Run `npm run build:iroh`.").toBe(sourcesHash());
});

it("has no paths of the build machine in the module", () => {
	expect(read("iroh_bg.wasm").match(/\/(root|home|Users|tmp|opt|\.cargo)\/[\w./-]*/g)).toBeNull();
});
