import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { globSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";

const CRATE = path.join(import.meta.dirname, "..");
const TARGET = "wasm32-unknown-unknown";

/** The folder of the committed module. */
export const BUILT: string = path.join(CRATE, "built");

/** A package in the output of `cargo metadata`. */
interface Crate {
	readonly name: string;
	readonly version: string;
	readonly license: string;
	readonly authors: readonly string[];
	readonly manifest_path: string;
	/** Null for this crate. */
	readonly source: string | null;
}

/** Returns a hash of the files from which the module is built. */
export function sourcesHash(): string {
	const hash = createHash("sha256");
	for (const file of globSync(["Cargo.*", "src/**/*.rs"], { cwd: CRATE }).sort())
		hash.update(readFileSync(path.join(CRATE, file)));
	return hash.digest("hex");
}

function run(program: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): string {
	return execFileSync(program, args, {
		cwd: CRATE,
		env: { ...process.env, ...env },
		encoding: "utf8",
		maxBuffer: 1e8,
		stdio: ["ignore", "pipe", "inherit"],
	});
}

/** Returns the licences of the linked crates. A text that several crates share appears once. */
function licenceNotices(crates: readonly Crate[]): string {
	const tree = run("cargo", [
		"tree",
		"--locked",
		"--target",
		TARGET,
		"--edges",
		"normal,no-proc-macro",
		"--prefix",
		"none",
	]);
	const linked = new Set(tree.match(/^\S+ \S+/gm));
	const list: string[] = [];
	const users = new Map<string, string[]>();
	for (const { authors, license, manifest_path, name, version } of crates) {
		if (!linked.has(`${name} v${version}`)) continue;
		list.push(
			[`${name} ${version}`, license, ...authors.map((author) => author.replace(/ *<.*/, ""))].join(", "),
		);
		const folder = path.dirname(manifest_path);
		for (const file of readdirSync(folder, { withFileTypes: true })) {
			if (!file.isFile() || !/^(licen[cs]e|copying|notice)/i.test(file.name)) continue;
			const text = readFileSync(path.join(folder, file.name), "utf8").replace(/\s+/g, " ").trim();
			users.set(text, [...(users.get(text) ?? []), name]);
		}
	}
	const texts = Array.from(users, ([text, names]) => `${names.join(", ")}: ${text}`);
	return `${["Rust crates in the WebAssembly build of Iroh", ...list, "", ...texts].join("\n")}\n`;
}

/** Builds the module, its bindings and its licence notices into a folder. */
export function build(folder: string): void {
	const metadata = JSON.parse(
		run("cargo", ["metadata", "--locked", "--format-version", "1", "--filter-platform", TARGET]),
	);
	const crates = (metadata.packages as Crate[]).filter(({ source }) => source !== null);
	const registry = path.join(crates[0]!.manifest_path, "../..");
	run("cargo", ["build", "--locked", "--release", "--target", TARGET], {
		// Panic messages would contain the paths of this machine.
		CARGO_ENCODED_RUSTFLAGS: `--remap-path-prefix=${registry}=crates`,
		CC_wasm32_unknown_unknown: "clang",
		AR_wasm32_unknown_unknown: "llvm-ar",
	});
	const compiled = path.join(metadata.target_directory, TARGET, "release/iroh_wasm.wasm");
	const omitted = ["--remove-name-section", "--remove-producers-section", "--omit-default-module-path"];
	run("wasm-bindgen", ["--target", "web", "--out-name", "iroh", "--out-dir", folder, ...omitted, compiled]);
	rmSync(path.join(folder, "iroh_bg.wasm.d.ts"));
	writeFileSync(path.join(folder, "licenses.txt"), licenceNotices(crates));
	writeFileSync(path.join(folder, "sources.sha256"), sourcesHash());
}

if (import.meta.main) build(BUILT);
