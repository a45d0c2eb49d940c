import path from "node:path";
import type { SensoctoError } from "@sensocto/protocol";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import { workerFolder } from "../../infrastructure/cluster/worker-slot.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import type { IrohPart } from "../iroh/part.ts";
import { type Blob, BlobFiles } from "./blob-files.ts";
import { BlobStorageWorker } from "./blob-storage-worker.ts";
import { BlobStore } from "./blob-store.ts";
import { BlobTickets } from "./blob-tickets.ts";
import { NodeExchange } from "./node-exchange.ts";
import { OneTimeDownloads } from "./one-time-downloads.ts";
import { openSharedStorage } from "./shared/open-shared-storage.ts";
import { SharedFiles } from "./shared/shared-files.ts";
import { localStore, NOT_ADOPTED, StoreMismatchError } from "./store-binding.ts";

/** Large files, stored by their content and shared between servers. */
export function blobsPart(
	{ clock, config, log, parts, retries }: Base,
	{
		cluster,
		database,
		iroh: { connection, isOn, relayList, servers },
	}: { cluster: ClusterPart; database: DatabasePart; iroh: IrohPart },
) {
	const sharedStorage = openSharedStorage(config, clock);
	// Without shared storage, all worker processes use one folder. With it, the folder is a cache and each process needs
	// its own, because a process protects only its own downloads from eviction.
	const files = new BlobFiles(
		sharedStorage ? workerFolder(config.dataDir, "blobs", config.worker) : path.join(config.dataDir, "blobs"),
	);
	const downloads = new OneTimeDownloads(clock, files);
	const shared = sharedStorage && new SharedFiles({ files, log, storage: sharedStorage });
	const store: BlobStore = new BlobStore({
		clock,
		log,
		files,
		shared,
		local: localStore(config.dataDir),
		database: database.ref,
		onErased: (hash) => nodes.announceErased(hash),
	});
	const nodes = new NodeExchange({ files, log, retries, store, peers: cluster.peers });
	if (cluster.node !== undefined && shared === undefined && config.worker.natsPid === undefined)
		log.warn(
			"FILE_STORAGE_URL is not set: uploads and history files are stored on one node, and are lost with that node",
		);
	const storage = new BlobStorageWorker({
		clock,
		log,
		files,
		store,
		nodes,
		shared,
		limitBytes: (config.settings.FILE_CACHE_MB * 1e6) / config.worker.count,
		startedAt: config.worker.startedAt,
		neighbours: servers,
		network: connection,
	});
	const { IROH_RELAY_TOKEN } = config.settings;
	const relay = async () => (IROH_RELAY_TOKEN === undefined ? relayList.preferredUrl() : undefined);
	const tickets = new BlobTickets({ clock, node: connection, relay });
	const verify = async (): Promise<void> => {
		// The server also starts during an outage of shared storage. Every upload and deletion repeats the check.
		const isOwn = await store.bind().catch((error: SensoctoError) => {
			if (error.code !== "file_storage_unavailable" || error.cause instanceof StoreMismatchError) throw error;
		});
		if (isOwn === false) log.warn(NOT_ADOPTED);
	};
	return parts.make(
		{
			workers: [
				worker("BlobStorageWorker", () => storage),
				...(isOn ? [worker("BlobTickets", () => tickets)] : []),
			],
			jobs: storage.jobs,
			statistics: {
				title: "Stored files",
				read: () => [
					{ name: "On this server", value: files.count },
					{ name: "Size", value: `${(files.bytes / 1_000_000).toFixed(1)} MB` },
					...(shared === undefined
						? []
						: [
								{ name: "Shared storage", value: shared.location },
								{ name: "Storage status", value: shared.problem ?? "OK" },
								{ name: "Waiting for upload", value: storage.cache?.unchecked ?? 0 },
							]),
				],
			},
			metrics: (telemetry) => {
				telemetry.gauge("sensocto_blob_bytes", "Size of the stored files on this server", () => files.bytes);
				telemetry.gauge("sensocto_blob_files", "Stored files on this server", () => files.count);
				if (shared !== undefined)
					telemetry.gauge("sensocto_file_storage_up", "Whether shared file storage works", () =>
						Number(shared.problem === undefined),
					);
			},
		},
		{
			/** Refuses another database's files. It must start before any worker that reads or deletes a file. */
			binding: parts.make({ workers: [worker("StoreBinding", () => ({ start: verify }))] }),
			/** The files on disk, each at its {@link BlobFiles.relativePath}. */
			files,
			/** One-time HTTP downloads for other servers. */
			downloads,
			/** Tickets for Iroh's own tools. */
			tickets,
			/** The worker that finds missing files and deletes unreferenced ones. */
			storage,
			/** File metadata and references. */
			blobs: store,
			/** Stores a file by its content. It must be referenced within 24 h. */
			store: (body: AsyncIterable<Uint8Array>): Promise<Blob> => store.store(body),
			/** See {@link BlobStorageWorker.obtain}. @returns the path of the file, or undefined if it was not found */
			obtain: async (blob: Blob): Promise<string | undefined> =>
				(await storage.obtain(blob)) ? files.pathOf(blob.hash) : undefined,
		},
	);
}

export type BlobsPart = ReturnType<typeof blobsPart>;
