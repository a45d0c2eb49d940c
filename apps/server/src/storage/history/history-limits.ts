import { availableParallelism } from "node:os";
import { HOUR_MS } from "@sensocto/protocol";

/** Limits and timing of the history writer and reader. */
export const HISTORY = {
	/**
	 * Number of shards in the replicator pool. A sensor always maps to the same shard. Shards write concurrently so that
	 * the database can use its cores. More shards would only split the same samples into more transactions.
	 */
	shards: Math.min(8, Math.max(2, availableParallelism())),
	/**
	 * Maximum time a sample stays in memory before a flush starts, in ms. Applies if no caller is waiting for the write.
	 */
	lingerMs: 1_000,
	/** Once a shard uses this fraction of its memory limit, it flushes without waiting for `lingerMs`. */
	lingerShare: 1 / 8,
	/**
	 * Interval between the starts of two flushes that a caller is waiting for, in ms. Also the maximum delay before
	 * presence events and changed sensor descriptions are written.
	 */
	flushMs: 250,
	/**
	 * Maximum time that a read waits for queued samples, and the interval between the flushes that reads start, in ms. The
	 * interval grows with the shard's series. From `lingerMs` on, reads wait for the regular flush.
	 */
	reads: { waitMs: 3_000, minPauseMs: 100, pauseMsPerSeries: 10 },
	/** Number of chunk rows that triggers an immediate flush. */
	flushRows: 1_000,
	/** Number of samples in open chunks that triggers an immediate flush. */
	flushSamples: 65_536,
	/** Maximum size of the rows in one transaction, in bytes. */
	flushBytes: 4 * 1024 * 1024,
	/** Transaction timeout in ms, after which the connection is closed. */
	flushTimeoutMs: 15_000,
	/** Maximum size of the rows that a shard holds in memory, in bytes. Above it, rows go to the spill file. */
	shardBytes: 8 * 1024 * 1024,
	/** Bytes that each sample in an open chunk counts towards `shardBytes`. */
	openSampleBytes: 16,
	/** Characters of JSON in open chunks above which a shard encodes them as rows, which live outside the V8 heap. */
	openText: 4 * 1024 * 1024,
	/** Number of samples in open chunks after which a shard checks its memory limit. */
	wakeSamples: 4_096,
	/**
	 * While a spill file is being written, a shard may hold this multiple of `shardBytes` plus one flush. Above that,
	 * it drops samples, starting with the oldest waveforms.
	 */
	shardOverrun: 3,
	/** Size in bytes above which a new spill file is started. */
	spillSegmentBytes: 16 * 1024 * 1024,
	/**
	 * The length of a pause of the journals, the minimum interval of a device whose reply may wait for one, and the time
	 * without pauses after a useless one, in ms.
	 */
	syncs: { pauseMs: 50, slowDeviceMs: 250, afterUselessMs: 1_000 },
	/** Maximum time that a start waits until the spill files of an earlier process are stored, in ms. */
	recoveryMs: 3_000,
	/** Maximum time that a reply waits for the database if no spill file can be written, in ms. */
	replyMs: 5_000,
	/** Maximum number of failed requests per sensor whose retries are recognised. */
	failedRequests: 256,
	/** How long retries are still expected after a sensor's first new request has succeeded, in ms. */
	retriesMs: 10_000,
	/** Timeout for a shard's final write at shutdown, in ms. Unwritten samples go to the spill file. */
	stopMs: 5_000,
	/** Maximum number of samples in a chunk. */
	chunkSamples: 1_024,
	/** Maximum number of values in a chunk of vectors. */
	chunkValues: 4_096,
	/** Maximum size of the JSON text in a chunk of structured samples, in bytes. */
	chunkJsonBytes: 256 * 1024,
	/**
	 * Readers look back this far for chunks that extend into their range, in ms. The duration of a longer chunk must be
	 * in `history_hours.span_ms`.
	 */
	chunkSpanMs: 60_000,
	/** Size of a merged row in bytes. It stays below PostgreSQL's TOAST threshold (2 032). */
	mergedBytes: 1_950,
	/** Length of the JSON text in a merged row of structured samples, in characters. */
	mergedJsonBytes: 32 * 1024,
	/** An hour's chunks are merged if that reduces their number to this fraction or less. */
	mergeGain: 0.6,
	/**
	 * An hour with at most this many samples needs no summaries of minutes, which would be ten times as large as the
	 * samples. A fuller hour in the preceding `afterHours` overrides that, because each change of source costs a read a query.
	 */
	sparseHour: { samples: 128, afterHours: 72 },
	/** Time after the end of an hour until it counts as closed, in ms. */
	hourGraceMs: 600_000,
	/** Fraction of time spent on merging and summarising. It reaches `most` at a backlog of `fullBacklog` series-hours. */
	maintenanceShare: { least: 0.05, most: 0.25, fullBacklog: 5_000 },
	/** Polling interval of maintenance, in ms. Maintenance also pauses this long while the write queue is deep. */
	maintenancePauseMs: 5_000,
	/** Initial and maximum number of series merged per transaction. The batch size adapts to `maintenanceBatchMs`. */
	maintenanceSeries: { first: 16, most: 1_000 },
	/** Target duration of one transaction, in ms. It blocks writers that store samples for the same hour. */
	maintenanceBatchMs: 500,
	/** Size of merged rows, in bytes, above which a transaction takes no further series. */
	maintenanceBytes: 32 * 1024 * 1024,
	/** Maintenance pauses while more than this number of samples are queued for writing. */
	maintenanceDepth: 200_000,
	/** Delay after an import's last samples before maintenance resumes, in ms. Another file often follows. */
	maintenanceAfterImportMs: 10_000,
	/** Maximum time maintenance waits for a quiet time of day, in ms. It then runs until the backlog is empty. */
	maintenanceDeferMs: 6 * HOUR_MS,
	/** Interval between checks for expired samples, in ms. */
	retentionMs: HOUR_MS,
	/** Interval between checks for days to move into files, in ms, and the fraction of time that moving may take. */
	moveMs: HOUR_MS,
	moveShare: 0.25,
	/** Interval between checks for partitions to rewrite, in ms. Rewriting also takes `moveShare` of the time. */
	reclaimMs: 15_000,
	/** Days of inactivity after which rows of writers, device sessions, spill files and learned sensor state are deleted. */
	inactiveDays: { writers: 7, sessions: 30, spills: 90, learned: 30 },
	/** Maximum number of cached sensor handles. Above it, handles of offline sensors are evicted, oldest first. */
	handles: 20_000,
	/** Maximum number of cached series per sensor. Above it, series without pending samples are evicted, oldest first. */
	seriesPerSensor: 1_024,
	/**
	 * Maximum number of pending barriers (requests to be notified once earlier samples are stored) per shard. Further
	 * barriers fail.
	 */
	barriers: 10_000,
	/** Maximum number of presence events that a shard queues while the database is down. The oldest are dropped first. */
	presenceEvents: 10_000,
	/** Initial and maximum retry delay after a failed flush, in ms. */
	retry: { firstMs: 100, maxMs: 5_000 },
	/** Minimum interval between updates of `last_seen_at` while a sensor is sending, in ms. */
	lastSeenMs: 60_000,
	/** Sampling rate at or above which a series counts as a waveform, in Hz. */
	waveformHz: 20,
	/** Maximum length of a session name, in characters. */
	sessionLength: 255,
	/** Number of days before and after today that get their own partition. Other days share the default partition. */
	partitionDays: { past: 30, future: 2 },
	/** Maximum number of gaps in one response. */
	gaps: 1_000,
	/** Maximum number of intervals of each kind that are read to explain gaps. */
	absences: 10_000,
	/** Interval between the heartbeats that a running server writes to the database, in ms. */
	heartbeatMs: 60_000,
	/** Maximum number of unsummarised chunks read for one response, in addition to one per hour. Longer ranges are sampled. */
	readChunks: 100_000,
	/** Maximum number of queued history reads. Further reads are rejected. */
	waitingReads: 1_000,
	/** Maximum time a read waits in the queue, in ms. */
	readWaitMs: 10_000,
	/** Maximum number of points in one response. */
	points: 20_000,
	/** Valid sample timestamps, in ms since 1970: the years 1 to 9999. */
	time: { min: -62_135_596_800_000, max: 253_402_300_799_999 },
} as const;

/** Duration of one section of a day file. Each section can be read independently. */
export const SECTION_MS = 300_000;

/** Two samples are separated by a gap if they are more than this many expected sampling intervals apart. */
export const GAP_INTERVALS = 3;

/** The range of valid sample times, in ms. */
export const ALL_TIME = { from: HISTORY.time.min, to: HISTORY.time.max };
