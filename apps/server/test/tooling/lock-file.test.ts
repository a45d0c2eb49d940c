import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

interface LockedPackage {
	readonly link?: boolean;
	readonly resolved?: string;
	readonly optionalDependencies?: Readonly<Record<string, string>>;
}

const packagesIn = (file: string): Record<string, LockedPackage> =>
	JSON.parse(readFileSync(new URL(`../../../../${file}`, import.meta.url), "utf8")).packages;

const packages = packagesIn("package-lock.json");

/** Follows Node's resolution: the dependent's own `node_modules`, then that of each parent directory. */
function isLocked(name: string, dependent: string): boolean {
	const segments = dependent.split("/").filter(Boolean);
	for (let depth = segments.length; depth >= 0; depth--) {
		if ([...segments.slice(0, depth), "node_modules", name].join("/") in packages) return true;
	}
	return false;
}

// npm can omit other platforms' native packages when it updates the lock file from an existing `node_modules`.
it("locks every optional dependency of every locked package", () => {
	const missing = Object.entries(packages).flatMap(([dependent, { optionalDependencies = {} }]) =>
		Object.keys(optionalDependencies).filter((name) => !isLocked(name, dependent)),
	);
	expect(missing, "see 'Updating the lock file' in DEPENDENCIES.md").toEqual([]);
});

it.each(["package-lock.json", ".ci/programs/package-lock.json"])(
	"%s records no download URLs, so that it works with any registry",
	(file) => {
		const withUrl = Object.entries(packagesIn(file)).filter(
			([, { link, resolved }]) => !link && resolved !== undefined,
		);
		expect(withUrl.map(([name]) => name)).toEqual([]);
	},
);
