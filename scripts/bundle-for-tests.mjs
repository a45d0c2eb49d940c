import { isBuiltin } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { rolldown } from "rolldown";
import { isExternal } from "./is-external.mjs";
import { ROOT } from "./prepare.mjs";

/** Dependencies that consist of many small modules. They are bundled with their own dependencies. */
const BUNDLED =
	/^(better-auth|fastify|@fastify\/(helmet|static|swagger)|fastify-type-provider-zod|jose|kysely|@prometheus-io\/client|yaml|zod)(\/|$)/;

/** Dependencies that read their own files at run time, or that must exist only once. */
const NEVER_BUNDLED = /^(pino|pg)(\/|$)/;

function staysExternal(id, importer) {
	if (!isExternal(id) || BUNDLED.test(id)) return false;
	return isBuiltin(id) || NEVER_BUNDLED.test(id) || !importer?.includes("node_modules");
}

/** Gives each module the location of its source, so that it finds its files and its worker programs. */
const sourceLocations = {
	name: "source locations",
	transform: {
		filter: { code: "import.meta" },
		handler(code, file) {
			const meta = { url: pathToFileURL(file).href, dirname: path.dirname(file), filename: file };
			return code.replaceAll(/import\.meta\.(url|dirname|filename)/g, (_, key) => JSON.stringify(meta[key]));
		},
	},
};

/** Lets `warm-program.ts` reset the counters of sign-in attempts, which the library keeps for the whole process. */
function resettableRateLimits() {
	let isFound = false;
	return {
		name: "resettable rate limits",
		transform: {
			filter: { id: /better-auth.*rate-limiter/, code: "const memory =" },
			handler(code) {
				isFound = true;
				return `${code}\nglobalThis.resetRateLimits = () => memory.clear();`;
			},
		},
		renderStart() {
			if (!isFound)
				throw new Error("The rate limiter of better-auth has changed. Update `resettableRateLimits`.");
		},
	};
}

/**
 * Bundles the server and the command line tool. A test run starts them hundreds of times, and loading their 1 700
 * modules separately takes half of each start.
 *
 * @returns {Promise<string>} the directory of `main.mjs`, `sensocto.mjs` and `warm-program.mjs`
 */
export async function bundleForTests() {
	// Under `node_modules`, so that the bundle resolves the remaining dependencies.
	const dir = path.join(ROOT, "node_modules", ".cache", "test-bundle");
	const bundle = await rolldown({
		cwd: ROOT,
		input: [
			"apps/server/src/main.ts",
			"apps/server/src/cli/sensocto.ts",
			"apps/server/test/harness/warm-program.ts",
		],
		platform: "node",
		treeshake: false,
		external: staysExternal,
		plugins: [sourceLocations, resettableRateLimits()],
	});
	await bundle.write({
		dir,
		cleanDir: true,
		keepNames: true,
		entryFileNames: "[name].mjs",
		chunkFileNames: "[name]-[hash].mjs",
	});
	await bundle.close();
	return dir;
}
