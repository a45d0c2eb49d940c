import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";
import { svelte } from "@sveltejs/vite-plugin-svelte";
import tailwind from "@tailwindcss/vite";
import { defineConfig, type Plugin } from "vite";
import { recordInputs } from "./build/record-inputs.ts";
import { texts } from "./build/texts.ts";

const backend = process.env.SENSOCTO_URL ?? "http://127.0.0.1:4000";

/** Compresses code and styles beside themselves, to about a third; the server sends what a browser takes. */
const compress: Plugin = {
	name: "compress",
	// Only once they are written: until then Vite changes scripts.
	writeBundle({ dir = "" }, bundle) {
		for (const name of Object.keys(bundle).filter((each) => /\.(?:css|js|wasm)$/.test(each))) {
			const file = path.join(dir, name);
			const content = readFileSync(file);
			// Higher qualities take half a minute for another tenth.
			writeFileSync(
				`${file}.br`,
				brotliCompressSync(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
			);
			writeFileSync(`${file}.gz`, gzipSync(content));
		}
	},
};

/** Build of the web UI; `vite dev` forwards API and socket to the server named by `SENSOCTO_URL`. */
export default defineConfig({
	root: import.meta.dirname,
	plugins: [texts, svelte(), tailwind(), compress, recordInputs(path.join(import.meta.dirname, "../.."))],
	build: {
		outDir: "dist",
		target: "es2023",
		// Every asset stays a file of its own: the content security policy allows no data: URLs.
		assetsInlineLimit: 0,
		// The largest part draws 3D scenes, and comes with the first one.
		chunkSizeWarningLimit: 4_000,
		// The styles of all pages are twice those that every page needs, and a room alone would ask for twenty files.
		cssCodeSplit: false,
		modulePreload: { polyfill: false },
		// What the page contains of others comes with their licences.
		license: { fileName: "licenses.md" },
		rolldownOptions: {
			// How long plugins take says nothing to who starts the server for the first time.
			checks: { bundlerTimings: false },
			// What every page needs comes as one file: by itself it falls into fifty, of which browsers get six at a time.
			output: { codeSplitting: { groups: [{ name: "shell", tags: ["$initial"] }] } },
		},
	},
	server: {
		// By default Vite serves the whole repository, including the secrets in `.data`.
		fs: { allow: [".", "../../packages", "../../examples", "../../node_modules"] },
		proxy: {
			"/api": backend,
			"/auth/": backend,
			"/lvn-auth": backend,
			"/health": backend,
			"/metrics": backend,
			"/socket": { target: backend, ws: true },
		},
	},
});
