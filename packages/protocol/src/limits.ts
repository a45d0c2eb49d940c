import { HOUR_MS } from "./time-units.ts";

/**
 * Limits on everything that a remote party can make the server or a client store.
 *
 * Sizes are in bytes, times are in milliseconds, and all other values are counts. A server may be configured with
 * lower values.
 */
export const LIMITS = {
	/** Largest inbound WebSocket frame (4 MiB): an offline queue of 10 000 measurements fits in one. */
	frameBytes: 4 * 1024 * 1024,
	/**
	 * Largest frame sent to a client of message format V1. The Python library that these clients use closes the
	 * connection if a frame exceeds 1 MiB.
	 */
	v1FrameBytes: 900_000,
	/** Maximum number of measurements in one `measurements_batch`. */
	batchMeasurements: 10_000,
	/** Largest payload of one measurement as JSON in UTF-8 (256 KiB). */
	payloadBytes: 256 * 1024,
	/** Largest structured value that sensor lists show in full, in bytes of memory. */
	listedValueBytes: 4096,
	/** Length in UTF-16 units to which sensor lists truncate a string that exceeds `listedValueBytes`. */
	listedTextLength: 1000,
	/** Maximum nesting depth of a payload. Deeper payloads could overflow the stack during serialisation. */
	payloadDepth: 64,
	/** Maximum number of attributes per sensor. */
	attributesPerSensor: 256,
	/** Maximum number of channels per connection. */
	channelsPerConnection: 100,
	/** Longest viewer topic in UTF-8. Binary frames, which only viewers receive, store its length in one byte. */
	topicBytes: 255,
	/** Longest event name or ref in UTF-8. Binary frames store each length in one byte. */
	eventBytes: 255,
	/** Longest sensor, connector, view or session id in UTF-8. */
	idBytes: 255,
	/** Longest name of a sensor, connector or attribute in UTF-16 units; longer ones are truncated. */
	nameLength: 255,
	/** Longest name accepted by `update_connector` in UTF-8. */
	connectorNameBytes: 100,
	/** Longest source attribution in UTF-16 units; longer ones are truncated. */
	sourceLength: 300,
	/** Longest unit string in UTF-16 units; longer ones are truncated. */
	unitLength: 32,
	/** Longest token in UTF-16 units; a longer one is treated as absent. */
	tokenLength: 8192,
	/** Highest sampling rate a device may declare, in Hz. A higher rate is treated as not declared. */
	samplingRateHz: 100_000,
	/** Latest accepted device time: the last millisecond of the year 9999. */
	timestampMs: 253_402_300_799_999,
	/** Maximum number of (sensor, attribute) subscriptions per viewer. */
	subscriptionsPerViewer: 4096,
	/** Maximum number of changes in one `attention` message. */
	attentionChanges: 4096,
	/**
	 * Maximum number of leases (declarations of interest in an attribute) per viewer. The full set fits in one
	 * `attention` message.
	 */
	leasesPerViewer: 4096,
	/** Longest time range of past samples (the seed) that a viewer may request when it subscribes: one hour. */
	seedMs: HOUR_MS,
	/** Maximum number of measurements that a client buffers while offline. */
	offlineMeasurements: 10_000,
	/** Maximum number of points in one history response. */
	historyPoints: 20_000,
	/** Longest scenario text. */
	scenarioBytes: 256 * 1024,
	/** Largest body of an HTTP request. */
	bodyBytes: 4_000_000,
} as const;

/** Shape of an attribute id: a letter or digit, then up to 63 letters, digits, `_` or `-`. */
export const ATTRIBUTE_ID = /^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$/;

/** Idle time after which a connection is closed with code 1002. Any frame resets it, including ping and pong. */
export const IDLE_TIMEOUT_MS = 60_000;

/** Interval at which clients send heartbeats. */
export const HEARTBEAT_INTERVAL_MS = 30_000;

/** How long a client waits for a reply. */
export const REPLY_TIMEOUT_MS = 10_000;

/**
 * Delay between a join reply and the first push on that channel.
 *
 * Several clients attach their handler only after awaiting the reply, so they would miss a push in the same TCP
 * segment.
 */
export const FIRST_PUSH_DELAY_MS = 25;
