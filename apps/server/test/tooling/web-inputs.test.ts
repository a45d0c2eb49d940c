import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { build, type InlineConfig } from "vite";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { isWebBuildCurrent } from "../../../../scripts/web-inputs.mjs";
import { recordInputs } from "../../../web/build/record-inputs.ts";

const FILES = {
	"package-lock.json": "{}",
	"apps/web/index.html": '<script type="module" src="/src/main.js"></script>',
	"apps/web/src/main.js":
		'import { a } from "../../../packages/lib/src/index.js"; import b from "../../../examples/b.py?raw"; alert(a + b);',
	"apps/web/public/theme.js": "",
	"apps/web/build/plugin.js": "",
	"apps/server/main.js": "",
	"examples/b.py": "pass",
	"packages/lib/package.json": '{ "sideEffects": false }',
	"packages/lib/src/index.js": 'export * from "./a.js";',
	"packages/lib/src/a.js": "export const a = 1;",
	"packages/lib/src/a.test.js": "",
};

let root: string;

function write(file: string, text: string, modified = new Date(2020, 0)): void {
	const target = path.join(root, file);
	mkdirSync(path.dirname(target), { recursive: true });
	writeFileSync(target, text);
	utimesSync(target, modified, modified);
}

async function buildWeb({ plugins = [], ...config }: InlineConfig = {}): Promise<void> {
	const web = path.join(root, "apps/web");
	await build({ root: web, logLevel: "silent", plugins: [recordInputs(root), ...plugins], ...config });
}

describe("isWebBuildCurrent", () => {
	beforeEach(async () => {
		root = realpathSync(mkdtempSync(path.join(tmpdir(), "sensocto-web-inputs-")));
		for (const [file, text] of Object.entries(FILES)) write(file, text);
		await buildWeb();
		expect(isWebBuildCurrent(root)).toBe(true);
	});
	afterEach(() => rmSync(root, { recursive: true }));

	it.each([
		"packages/lib/src/a.js",
		"packages/lib/src/index.js",
		"packages/lib/package.json",
		"examples/b.py",
		"apps/web/public/theme.js",
		"apps/web/build/plugin.js",
		"apps/web/dist/index.html",
		"package-lock.json",
	])("detects that %s was changed or deleted, regardless of its modification time", (file) => {
		write(file, "changed");
		expect(isWebBuildCurrent(root)).toBe(false);
		rmSync(path.join(root, file));
		expect(isWebBuildCurrent(root)).toBe(false);
	});

	it("detects a new file in the web folder", () => {
		write("apps/web/src/routes/new-page.js", "");
		expect(isWebBuildCurrent(root)).toBe(false);
	});

	it("ignores files that the build did not read, and files saved without a change", () => {
		write("apps/server/main.js", "changed");
		write("packages/lib/src/a.test.js", "changed");
		write("examples/b.py", FILES["examples/b.py"], new Date());
		expect(isWebBuildCurrent(root)).toBe(true);
	});

	it("detects a change made during the build", async () => {
		const generateBundle = () => write("examples/b.py", "changed", new Date());
		await buildWeb({ plugins: [{ name: "edit", generateBundle }] });
		expect(isWebBuildCurrent(root)).toBe(false);
	});

	it("keeps the earlier build in place until the new one is complete", async () => {
		const isServed = () =>
			["index.html", "assets/earlier.js"].map((name) => existsSync(path.join(root, "apps/web/dist", name)));
		write("apps/web/dist/assets/earlier.js", "");
		const during = [];
		await buildWeb({ plugins: [{ name: "look", writeBundle: () => void during.push(...isServed()) }] });
		expect([during, isServed()]).toEqual([
			[true, true],
			[true, false],
		]);
	});

	it("ignores a build into another folder", async () => {
		write("examples/b.py", "changed");
		await buildWeb({ build: { outDir: path.join(root, "elsewhere") } });
		expect(isWebBuildCurrent(root)).toBe(false);
	});
});
