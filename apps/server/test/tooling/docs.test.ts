import { existsSync, globSync, readFileSync } from "node:fs";
import path from "node:path";
import { ERRORS } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { generatedPages } from "../../../../scripts/docs/generated-pages.ts";
import { matchRoute } from "../../../web/src/stores/navigation/route-match.ts";

const ROOT = path.join(import.meta.dirname, "../../../..");
const IMAGES = path.join(ROOT, "docs", "images");

/** Reads a Markdown file without its fenced code blocks. */
const prose = (file: string): string => readFileSync(file, "utf8").replace(/^\s*```[\s\S]*?^\s*```/gm, "");

/** Returns the targets of a page's links and images, except absolute URLs. */
function relativeLinks(file: string): string[] {
	const text = prose(file).replace(/`[^`\n]*`/g, "");
	const links = text.matchAll(/(?:\]\(|^\[[^\]]+\]: +|\b(?:src|href)=")([^\s)"]+)/gm);
	return Array.from(links, (match) => match[1]!).filter((target) => !/^[a-z]+:/.test(target));
}

/** Returns the anchors that GitHub generates for a page's headings. A repeated heading gets a numeric suffix. */
function anchors(file: string): Set<string> {
	const found = new Set<string>();
	for (const [, heading] of prose(file).matchAll(/^#+ +(.+)$/gm)) {
		const slug = heading!
			.toLowerCase()
			.replace(/\]\([^)]*\)|[^\p{L}\p{N}_ -]/gu, "")
			.replaceAll(" ", "-");
		let anchor = slug;
		for (let repeat = 1; found.has(anchor); repeat++) anchor = `${slug}-${repeat}`;
		found.add(anchor);
	}
	return found;
}

function resolves(page: string, link: string): boolean {
	const [file, anchor] = decodeURI(link).split("#");
	const target = file ? path.resolve(path.dirname(page), file) : page;
	// `npm run screenshots` creates this directory.
	if (path.dirname(target) === IMAGES && !existsSync(IMAGES)) return true;
	if (!existsSync(target)) return false;
	return anchor === undefined || !target.endsWith(".md") || anchors(target).has(anchor);
}

describe("the documentation", () => {
	it("has up-to-date generated pages", () => {
		for (const [file, content] of generatedPages())
			expect(readFileSync(file, "utf8"), `${path.basename(file)} is stale; run "npm run docs"`).toBe(content);
	});

	it("lists every error code once", () => {
		const rows = prose(path.join(ROOT, "docs", "errors.md")).matchAll(/^\| `(\w+)`/gm);
		expect(Array.from(rows, (row) => row[1]).sort()).toEqual(Object.keys(ERRORS).sort());
	});

	it("has no broken relative links or anchors", () => {
		const pages = globSync(
			[
				"*.md",
				"docs/**/*.md",
				"{apps/*,e2e,examples,examples/dart,clients/*,packages/*}/README.md",
				"apps/*/{src/**,test}/README.md",
			],
			{ cwd: ROOT },
		);
		const links = pages.flatMap((page) =>
			relativeLinks(path.join(ROOT, page)).map((link) => ({ page, link })),
		);
		expect(links).toContainEqual({ page: "docs/README.md", link: "errors.md" });
		expect(links.filter(({ page, link }) => !resolves(path.join(ROOT, page), link))).toEqual([]);
	});
});

describe("the page about the design", () => {
	const page = prose(path.join(ROOT, "docs", "design.md"));
	const rows = page.split("\n").map((line) => line.split(" | "));
	const systems = rows.filter((cells) => cells.length === 4);

	/** Returns the source code of a file or a directory, without its tests. */
	function sourceOf(target: string): string {
		const files = target.endsWith(".ts") ? [target] : globSync(`${target}/**/*.{ts,svelte}`);
		return files.flatMap((file) => (file.endsWith(".test.ts") ? [] : readFileSync(file, "utf8"))).join("\n");
	}

	it("names only workers that the linked code defines", () => {
		const links = systems.flatMap(([, here]) => [...here!.matchAll(/\[([A-Z][^\]]*)\]\(([^)]+)\)/g)]);
		const missing = links.flatMap(([, names, target]) => {
			const source = sourceOf(path.join(ROOT, "docs", target!));
			const isDefined = (name: string) =>
				new RegExp(`[wW]orker\\(\\s*"${name}"|class ${name}\\b[^{]*\\bWorker\\b`).test(source);
			return names!.split(", ").filter((name) => !isDefined(name));
		});
		expect(links.length).toBeGreaterThan(20);
		expect(missing).toEqual([]);
	});

	it("sends the reader only to pages that exist", () => {
		const paths = systems.flatMap(([, , seeIt]) =>
			[...seeIt!.matchAll(/`(\/[^`]*)`/g)].map(([, url]) => url!),
		);
		const outsideWebUi = new Set(paths.filter((url) => matchRoute(url) === undefined));
		expect([...outsideWebUi]).toEqual(["/metrics", "/api/docs"]);
	});

	it("names only cards that the dashboard has", () => {
		const dashboard = sourceOf(path.join(ROOT, "apps", "web", "src", "routes", "admin"));
		const cards = systems.flatMap(([, , seeIt]) =>
			[...seeIt!.matchAll(/\*\*(.+?)\*\*/g)].map(([, name]) => name),
		);
		expect(cards).toContain("Supervision tree");
		expect(cards.filter((name) => !dashboard.includes(`>${name}</h2>`))).toEqual([]);
	});
});
