import { existsSync, lstatSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import type { Clock } from "@sensocto/supervision";
import { lockFile } from "../../file-lock.ts";
import { CLUSTER, type ClusterLocation, UnusableClusterError } from "./cluster-location.ts";
import { EmbeddedPostgres } from "./embedded-postgres.ts";

/** A cluster that {@link setClusterAside} has renamed. */
export interface ClusterAside {
	readonly folder: string;
	/** False if only a link was renamed, whose target is missing or belongs to another data directory. */
	readonly wasOwn: boolean;
	/** Deletes the cluster that was created in its place, and renames it back. */
	undo(): Promise<void>;
}

/**
 * Stops the embedded PostgreSQL and renames its cluster, so that the next start creates a new one. The caller must have
 * checked that no server on this machine uses the data directory.
 * @returns undefined if there is no cluster, or if a server in another container has locked it
 */
export async function setClusterAside(dataDir: string, clock: Clock): Promise<ClusterAside | undefined> {
	const pointer = path.join(dataDir, CLUSTER);
	if (lstatSync(pointer, { throwIfNoEntry: false }) === undefined) return undefined;
	const damaged = new EmbeddedPostgres(dataDir, clock);
	const location = ownLocation(damaged);
	await damaged.stop();
	const lock = await lockFile(`${location?.cluster ?? pointer}.lock`, () => {});
	if (lock === undefined) return undefined;
	const time = new Date(clock.now()).toISOString().slice(0, 19).replaceAll(":", "");
	const suffix = `.damaged-${time}Z`;
	const moved = location?.relocated ? [location.cluster, pointer] : [pointer];
	try {
		for (const file of moved) renameSync(file, file + suffix);
	} finally {
		lock.release();
	}
	const replacement = new EmbeddedPostgres(dataDir, clock);
	const { cluster } = replacement.locate();
	const isNew = !existsSync(cluster);
	const undo = async (): Promise<void> => {
		await replacement.stop();
		if (isNew) rmSync(cluster, { recursive: true, force: true });
		// What remains is the link to a relocated cluster.
		rmSync(pointer, { force: true });
		for (const file of moved) renameSync(file + suffix, file);
	};
	return { folder: moved[0] + suffix, wasOwn: location !== undefined, undo };
}

function ownLocation(postgres: EmbeddedPostgres): ClusterLocation | undefined {
	try {
		return postgres.locate();
	} catch (error) {
		if (error instanceof UnusableClusterError) return undefined;
		throw error;
	}
}
