import { existsSync, readdirSync, realpathSync } from "node:fs";
import path from "node:path";
import { abandonedClusters, CLUSTER, type ClusterLocation } from "./cluster-location.ts";

/**
 * Returns the existing clusters that the operator may have meant instead of a new, empty database:
 * - inside the data directory, such as `pg18 (1)` or a nested `.data`;
 * - beside it under a similar name, such as `.data copy`;
 * - in the `.data` of a neighbouring project, such as an earlier download;
 * - relocated ones whose data directory is gone.
 *
 * @param own the cluster in use, if the database is embedded
 * @param isNew false looks only for the `pg18` that a relocated cluster hides
 */
export function otherClusters(dataDir: string, own: ClusterLocation | undefined, isNew: boolean): string[] {
	const hidden = own?.relocated ? [path.join(dataDir, CLUSTER)] : [];
	const ownPath = own && realpathSync(own.cluster);
	return (isNew ? nearby(dataDir, own) : hidden).filter(
		(folder) => existsSync(path.join(folder, "PG_VERSION")) && realpathSync(folder) !== ownPath,
	);
}

function nearby(dataDir: string, own: ClusterLocation | undefined): string[] {
	const [parent, name] = [path.dirname(dataDir), path.basename(dataDir)];
	const projects = path.dirname(parent);
	const similar = namesIn(parent).filter((other) => extendsName(other, name) || extendsName(name, other));
	return [
		...namesIn(dataDir).flatMap((child) => [path.join(dataDir, child), path.join(dataDir, child, CLUSTER)]),
		...similar.map((other) => path.join(parent, other, CLUSTER)),
		...(name === ".data" ? namesIn(projects).map((other) => path.join(projects, other, name, CLUSTER)) : []),
		...(own?.relocated ? abandonedClusters(path.dirname(own.root)) : []),
	];
}

/** Whether a name is another one with a suffix, such as `.data.old` or `data (1)`. */
const extendsName = (name: string, start: string): boolean =>
	name.startsWith(start) && /^[\W_]/.test(name.slice(start.length));

function namesIn(folder: string): string[] {
	try {
		return readdirSync(folder);
	} catch {
		// A folder that this account cannot read has no database that it could use.
		return [];
	}
}
