import path from "node:path";
import type { Plugin } from "vite";
import { recordWebBuild } from "../../../scripts/web-inputs.mjs";

/**
 * Returns a plugin that records which files a build read, so that `npm start` rebuilds only after a change.
 *
 * @param root repository root
 */
export function recordInputs(root: string): Plugin {
	const startedAt = Date.now();
	return {
		name: "record-inputs",
		writeBundle: {
			// Runs last, so that a build is recorded only after every other plugin has succeeded.
			order: "post",
			handler({ dir = "" }) {
				if (path.relative(dir, path.join(root, "apps/web/dist")) !== "") return;
				const { configFileDependencies } = this.environment.config;
				recordWebBuild(root, [...this.getModuleIds(), ...configFileDependencies], startedAt);
			},
		},
	};
}
