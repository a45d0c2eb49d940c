import { vitePreprocess } from "@sveltejs/vite-plugin-svelte";

export default {
	preprocess: vitePreprocess(),
	compilerOptions: {
		runes: true,
		// Every first start would print these warnings. wuchale cannot translate the texts in the successor of `{@const}`.
		warningFilter: ({ code }) => code !== "const_tag_deprecated" && code !== "class_directive_deprecated",
	},
};
