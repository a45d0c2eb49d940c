import type { ManualGroup, ManualPage } from "./manual.ts";

const pages = import.meta.glob<ManualPage>(
	[
		"../../../../../docs/*.md",
		"../../../../../SECURITY.md",
		"../../../../../apps/server/src/bio/novelty/README.md",
		"../../../../../apps/server/src/storage/iroh/README.md",
		"../../../../../examples/README.md",
		"../../../../../packages/client/README.md",
	],
	{ eager: true, import: "default" },
);

const readme = import.meta.glob<ManualGroup[]>("../../../../../README.md", {
	eager: true,
	import: "default",
});

/** The pages of the manual by name. */
export const PAGES: ReadonlyMap<string, ManualPage> = new Map(
	Object.values(pages).map((page) => [page.name, page]),
);

/** The manual's contents. The first groups are for hosts and participants. */
export const CONTENTS: readonly ManualGroup[] = Object.values(readme)[0]!;
