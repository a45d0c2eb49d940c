import { globSync, readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { fileURLToPath } from "node:url";
import { rolldown } from "rolldown";
import { writeClientTypes } from "./client-types.mjs";
import { isExternal } from "./is-external.mjs";

// Compiles the CLI and the client for the package, because Node does not strip types under `node_modules`. Each module
// keeps its relative path, so that it still finds the files it reads. Third-party packages are not bundled; npm
// installs them as dependencies.

const ROOT = fileURLToPath(new URL("..", import.meta.url));

const { dependencies, optionalDependencies } = JSON.parse(readFileSync(`${ROOT}package.json`, "utf8"));

/** Fails the build if the output imports a package that is not a declared dependency. */
function checkImports(files) {
	const names = new Set(files.map(({ fileName }) => fileName));
	for (const { dynamicImports = [], fileName, imports = [] } of files) {
		for (const name of [...imports, ...dynamicImports]) {
			const owner = name.split("/", name.startsWith("@") ? 2 : 1).join("/");
			if (names.has(name) || isBuiltin(name) || owner in { ...dependencies, ...optionalDependencies })
				continue;
			throw new Error(`${fileName} imports ${owner}: list it in the dependencies of the root's package.json`);
		}
	}
}

const program = await rolldown({
	cwd: ROOT,
	// `main.ts` and every `…-program.ts` run in separate processes, so no module imports them.
	input: [
		"apps/server/src/cli/sensocto.ts",
		"apps/server/src/main.ts",
		...globSync("apps/server/src/**/*-program.ts", { cwd: ROOT }),
		"packages/client/src/index.ts",
	],
	platform: "node",
	external: isExternal,
});
const { output } = await program.write({
	dir: "dist",
	format: "esm",
	preserveModules: true,
	preserveModulesRoot: ROOT,
	entryFileNames: "[name].js",
});
await program.close();
checkImports(output);
writeClientTypes(`${ROOT}dist`);
