import {
	chmodSync,
	cpSync,
	mkdirSync,
	mkdtempSync,
	readFileSync,
	renameSync,
	rmSync,
	writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { clusterLocation } from "./cluster-location.ts";
import { otherClusters } from "./other-clusters.ts";

const ACCOUNT = { uid: 4242, gid: 4242 };
let root: string;
const at = (name: string) => path.join(root, name);
beforeEach(() => {
	root = mkdtempSync(path.join(tmpdir(), "location-"));
	chmodSync(root, 0o755);
	mkdirSync(at("home"), { mode: 0o700 });
});
afterEach(() => rmSync(root, { recursive: true }));

const locate = (dataDir: string) => clusterLocation(at(dataDir), ACCOUNT, at("shared"));
const content = (dataDir: string) => readFileSync(path.join(locate(dataDir).cluster, "PG_VERSION"), "utf8");
function create(cluster: string, text = "first"): void {
	mkdirSync(cluster, { recursive: true });
	writeFileSync(path.join(cluster, "PG_VERSION"), text);
}

describe.skipIf(process.platform === "win32")("a relocated cluster", () => {
	beforeEach(() => create(locate("home/old").cluster));

	it("follows a renamed data directory, and is not given to a new one with the old name", () => {
		renameSync(at("home/old"), at("home/new"));
		expect(content("home/new")).toBe("first");
		create(locate("home/old").cluster, "second");
		expect([content("home/new"), content("home/old")]).toEqual(["first", "second"]);
	});

	it("is not shared with a copy of the data directory", () => {
		cpSync(at("home/old"), at("home/copy"), { recursive: true, verbatimSymlinks: true });
		expect(() => locate("home/copy")).toThrow(/is a copy of .*old/);
	});

	it("is not replaced by an empty one if it is missing", () => {
		rmSync(at("shared"), { recursive: true });
		expect(() => locate("home/old")).toThrow(/which is missing/);
	});

	it("is the cluster that was moved into the closed folder", () => {
		create(locate("open").cluster, "moved");
		renameSync(at("open"), at("home/moved"));
		expect(content("home/moved")).toBe("moved");
	});

	it("is reported to a new database once its data directory is gone", () => {
		const { cluster } = locate("home/old");
		const own = locate("home/fresh");
		create(own.cluster);
		expect(otherClusters(at("home/fresh"), own, true)).toEqual([]);
		rmSync(at("home/old"), { recursive: true });
		expect(otherClusters(at("home/fresh"), own, true)).toEqual([cluster]);
	});
});

it("reports the databases near a new one, but not those of unrelated folders", () => {
	const near = ["new/.data/.data/pg18", "new/.data/pg18 (1)", "new/.data copy/pg18", "old/.data/pg18"].map(
		at,
	);
	const own = locate("new/.data");
	for (const cluster of [...near, own.cluster, at("new/.database/pg18")]) create(cluster);
	expect(otherClusters(at("new/.data"), own, true).sort()).toEqual(near.sort());
	expect(otherClusters(at("new/.data"), own, false)).toEqual([]);
});
