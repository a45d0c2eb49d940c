import type { Plugin } from "vite";

/** The modules that Home, Progress and a practice may load on demand. */
const NEEDED_OFFLINE =
	/\/src\/(routes\/(home|practice|progress)|features\/(practice|sensing|circle|account|checks|feedback|rooms\/feel|sessions\/feedback))\//;

/**
 * Lists the files that these pages need, so that a browser can cache them before it loses its connection. The list
 * has the name of the entry script, and so belongs to one build.
 */
export const offlineFiles: Plugin = {
	name: "offline-files",
	// Vite first removes the chunks that contain only CSS.
	enforce: "post",
	generateBundle(_options, bundle) {
		const chunks = Object.values(bundle).filter((file) => file.type === "chunk");
		const roots = chunks.filter(({ moduleIds }) =>
			moduleIds.some((id) => NEEDED_OFFLINE.test(id.replaceAll("\\", "/"))),
		);
		// A chunk that is only imported by other pages may still contain one of these modules.
		const files = new Set(
			roots.filter(({ isDynamicEntry }) => isDynamicEntry).map(({ fileName }) => fileName),
		);
		for (const name of files)
			for (const imported of chunks.find(({ fileName }) => fileName === name)?.imports ?? [])
				files.add(imported);
		const workers = Object.keys(bundle).filter((name) => /\/frame-worker-[^/]*\.js$/.test(name));
		const entry = chunks.find(({ isEntry }) => isEntry)!;
		this.emitFile({
			type: "asset",
			fileName: entry.fileName.replace(/\.js$/, ".json"),
			source: JSON.stringify([...files, ...workers].map((name) => `/${name}`)),
		});
	},
};
