import path from "node:path";
import type { Plugin } from "vite";
import { recordWebBuild } from "../../../scripts/web-inputs.mjs";
import { replaceBuild, STAGING } from "./replace-build.ts";

/**
 * Returns a plugin that puts a finished build in place. It records which files the build read, so that `npm start`
 * rebuilds only after a change.
 *
 * @param root repository root
 */
export function recordInputs(root: string): Plugin {
	const startedAt = Date.now();
	return {
		name: "record-inputs",
		config: ({ build }) => ({ build: { outDir: build?.outDir ?? path.join("dist", STAGING) } }),
		writeBundle: {
			// Runs last, so that a build is recorded only after every other plugin has succeeded.
			order: "post",
			handler({ dir = "" }) {
				const dist = path.join(root, "apps/web/dist");
				if (path.relative(dir, path.join(dist, STAGING)) !== "") return;
				replaceBuild(dist);
				const { configFileDependencies } = this.environment.config;
				recordWebBuild(root, [...this.getModuleIds(), ...configFileDependencies], startedAt);
			},
		},
	};
}
