import path from "node:path";
import { build, type Plugin, type PluginOption, type Rolldown } from "vite";

/** The parts of the viewer that a wall display never renders, and the marks of bad channels, which need reads that a link lacks. */
const CONTROLS =
	/\/features\/viewer\/(.*\/)?(clock-offer|event-list|lane-handle|lane-menu|lane-quality|side-panel|time-bar)\.svelte$/;

const omitControls: Plugin = {
	name: "omit-controls",
	enforce: "pre",
	load: { filter: { id: CONTROLS }, handler: () => "" },
};

/**
 * Returns a plugin that builds the page of live links, and adds its files to the build. As a page of the application, it would
 * load the shell and the chunks that the viewer shares with rooms, which are half as large again.
 *
 * @param plugins returns the plugins that compile the source
 */
export function livePage(plugins: () => PluginOption[]): Plugin {
	return {
		name: "live-page",
		apply: "build",
		async generateBundle(_options, bundle) {
			const {
				root,
				build: { assetsInlineLimit, chunkSizeWarningLimit, modulePreload, target },
			} = this.environment.config;
			const { output } = (await build({
				root,
				configFile: false,
				logLevel: "error",
				publicDir: path.join(root, "public"),
				plugins: [omitControls, plugins()],
				build: {
					...{ assetsInlineLimit, chunkSizeWarningLimit, modulePreload, target },
					cssCodeSplit: false,
					write: false,
					rolldownOptions: {
						input: path.join(root, "live.html"),
						output: { codeSplitting: { groups: [{ name: "live", tags: ["$initial"] }] } },
					},
				},
			})) as Rolldown.RolldownOutput;
			for (const file of output.filter(({ fileName }) => !(fileName in bundle))) {
				const source = file.type === "chunk" ? file.code : file.source;
				this.emitFile({ type: "asset", fileName: file.fileName, source });
			}
		},
	};
}
