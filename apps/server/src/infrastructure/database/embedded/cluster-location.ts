import { createHash } from "node:crypto";
import {
	chmodSync,
	cpSync,
	existsSync,
	globSync,
	lstatSync,
	mkdirSync,
	readFileSync,
	readlinkSync,
	realpathSync,
	renameSync,
	rmSync,
	symlinkSync,
	writeFileSync,
} from "node:fs";
import path from "node:path";
import { isReachable, openToGroup, type RunAs } from "./run-as.ts";

/**
 * Major version of the embedded PostgreSQL. It is part of the directory name, because major versions have incompatible
 * files.
 */
export const POSTGRES_MAJOR = 18;

/** Name of a cluster's directory, or of the link to it, in the data directory. */
export const CLUSTER = `pg${POSTGRES_MAJOR}`;

/** The file beside a relocated cluster that names its data directory. */
const USER = "data-directory";

/** Paths of the embedded PostgreSQL's files. */
export interface ClusterLocation {
	/** Contains the cluster, its log and the copy of the binaries from npm. */
	root: string;
	/** The cluster itself (`pg18`). */
	cluster: string;
	log: string;
	/** True if PostgreSQL's account cannot access the data directory and the cluster is under `/var/lib/sensocto`. */
	relocated: boolean;
}

/** The data directory has a database that cannot be used. The message tells the operator what to do. */
export class UnusableClusterError extends Error {}

/**
 * Finds or creates the directory for the cluster of `dataDir`.
 *
 * Under a home directory that only root can access, PostgreSQL's account could not open its own files. The cluster is
 * then stored in `<shared>/<hash of dataDir>`, and a symlink in the data directory points to it. The link decides from
 * then on, so the data directory can be renamed.
 * @throws UnusableClusterError instead of returning a location for a second, empty cluster
 */
export function clusterLocation(
	dataDir: string,
	account: RunAs | undefined,
	shared = "/var/lib/sensocto",
): ClusterLocation {
	makeDirectory(dataDir);
	const home = realpathSync(dataDir);
	const pointer = path.join(home, CLUSTER);
	if (lstatSync(pointer, { throwIfNoEntry: false })?.isFile())
		throw new UnusableClusterError(
			`${pointer} is a file, but was a link to the database before ${home} was copied. Replace it with the folder that it links to on the original machine, or restore a backup.`,
		);
	const target = linkTarget(pointer);
	const usualRoot = path.join(shared, createHash("sha256").update(home).digest("hex").slice(0, 12));
	// The link to the usual location also dangles after an interrupted first start.
	const isFirstStart = target === path.join(usualRoot, CLUSTER) && existsSync(usualRoot);
	if (target !== undefined && !existsSync(pointer) && !isFirstStart)
		throw new UnusableClusterError(
			`The database of ${home} is stored in ${target}, which is missing. Copy it there from the original machine. To start with an empty database, delete the link ${pointer}.`,
		);
	if (target !== undefined && path.dirname(path.dirname(target)) === path.resolve(shared))
		return claim(path.dirname(target), home);
	if (account === undefined || isReachable(home, account) || openToGroup(home, account))
		return locationIn(home, false);
	// The usual location is taken if the data directory that was here has been renamed.
	let root = usualRoot;
	for (let count = 2; otherUser(root, home) !== undefined; count++) root = `${usualRoot}-${count}`;
	const cluster = path.join(root, CLUSTER);
	makeDirectory(root);
	// The data directory has been moved here with its cluster. If both exist, the server reports the unused one.
	if (existsSync(pointer) && !existsSync(cluster)) moveCluster(pointer, cluster);
	try {
		symlinkSync(cluster, pointer);
	} catch {
		// Another process was faster, or the file system has no links. The hash still leads to the cluster.
	}
	return claim(root, home);
}

/** Returns the relocated clusters to which no data directory links any more. */
export function abandonedClusters(shared: string): string[] {
	const roots = globSync(`${"[0-9a-f]".repeat(12)}*`, { cwd: shared }).map((name) => path.join(shared, name));
	return roots
		.filter((root) => existsSync(path.join(root, USER)) && otherUser(root, "") === undefined)
		.map((root) => path.join(root, CLUSTER));
}

function locationIn(root: string, relocated: boolean): ClusterLocation {
	return { root, cluster: path.join(root, CLUSTER), log: path.join(root, "postgres.log"), relocated };
}

/** Records that a relocated cluster belongs to `home`. A copy of the data directory must not write to the original's. */
function claim(root: string, home: string): ClusterLocation {
	const other = otherUser(root, home);
	if (other !== undefined)
		throw new UnusableClusterError(
			`${home} is a copy of ${other}, and both link to the database in ${root}. For an independent copy, use sensocto backup and restore. If the copy replaces the original, rename or delete the original.`,
		);
	if (userOf(root) !== home) writeFileSync(path.join(root, USER), home);
	return locationIn(root, true);
}

/** Returns the data directory that last used a relocated cluster, if it is not `home` and still links to the cluster. */
function otherUser(root: string, home: string): string | undefined {
	const user = userOf(root);
	if (user === undefined || linkTarget(path.join(user, CLUSTER)) !== path.join(root, CLUSTER))
		return undefined;
	return realpathSync(user) === home ? undefined : user;
}

function userOf(root: string): string | undefined {
	const file = path.join(root, USER);
	return existsSync(file) ? readFileSync(file, "utf8") : undefined;
}

function linkTarget(file: string): string | undefined {
	const isLink = lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink();
	return isLink ? path.resolve(path.dirname(file), readlinkSync(file)) : undefined;
}

/** Moves a cluster. From another disk, it is copied, and the original remains as `pg18.moved`. */
function moveCluster(from: string, to: string): void {
	try {
		renameSync(from, to);
	} catch (error) {
		if ((error as NodeJS.ErrnoException).code !== "EXDEV") throw error;
		rmSync(`${to}.copy`, { recursive: true, force: true });
		cpSync(from, `${to}.copy`, { recursive: true });
		renameSync(`${to}.copy`, to);
		renameSync(from, `${from}.moved`);
	}
}

/**
 * Creates a directory that PostgreSQL's account can traverse regardless of the umask. An existing one is not changed.
 */
function makeDirectory(directory: string): void {
	const made = mkdirSync(directory, { recursive: true });
	if (made === undefined) return;
	for (let at = path.resolve(directory); at.length >= made.length; at = path.dirname(at))
		chmodSync(at, 0o755);
}
