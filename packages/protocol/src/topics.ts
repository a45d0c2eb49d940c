import type { ErrorCode } from "./errors.ts";

/** Kind of channel that a topic addresses; `unknown` matches no channel. */
export type TopicKind =
	| ("sensor" | "connector" | "viewer" | "viewer_data" | "room" | "lobby" | "doc" | "call" | "live")
	| ("lvntest" | "phoenix" | "unknown");

/** A parsed topic: its kind, its id or token, and the canonical spelling shared by all aliases. */
export interface Topic {
	kind: TopicKind;
	id: string;
	canonical: string;
}

/** The topic prefixes of each kind of channel. The first prefix that matches a topic applies. */
export const TOPIC_PREFIXES: readonly (readonly [prefix: string, kind: TopicKind, canonical: string])[] = [
	["sensocto:sensor:", "sensor", "sensocto:sensor:"],
	["sensor:", "sensor", "sensocto:sensor:"],
	["sensocto:connector:", "connector", "sensocto:connector:"],
	["connector:", "connector", "sensocto:connector:"],
	["sensocto:lvntest:", "lvntest", "sensocto:lvntest:"],
	["viewer:data:", "viewer_data", "viewer:data:"],
	["viewer:", "viewer", "viewer:"],
	["room:", "room", "room:"],
	["lobby:", "lobby", "lobby:"],
	["doc:", "doc", "doc:"],
	["call:", "call", "call:"],
	["live:", "live", "live:"],
];

/**
 * Parses a topic.
 *
 * Everything after the prefix is the id, which may contain `:` and may be empty (ids are validated on join).
 */
export function parseTopic(topic: string): Topic {
	if (topic === "phoenix") return { kind: "phoenix", id: "", canonical: topic };
	for (const [prefix, kind, canonical] of TOPIC_PREFIXES) {
		if (topic.startsWith(prefix)) {
			const id = topic.slice(prefix.length);
			return { kind, id, canonical: prefix === canonical ? topic : canonical + id };
		}
	}
	return { kind: "unknown", id: "", canonical: topic };
}

/**
 * Returns the error for a join to an `unknown` topic: "join crashed" for a `sensocto:` topic, otherwise "unmatched
 * topic".
 */
export function joinRefusal(topic: string): ErrorCode {
	return topic.startsWith("sensocto:") ? "join_crashed" : "unmatched_topic";
}

/** Builds the topic of a sensor's channel. */
export function sensorTopic(sensorId: string): string {
	return `sensocto:sensor:${sensorId}`;
}

/** Builds the topic of a connector's channel. */
export function connectorTopic(connectorId: string): string {
	return `sensocto:connector:${connectorId}`;
}

/** Builds the topic of a viewer's channel. */
export function viewerTopic(viewId: string): string {
	return `viewer:${viewId}`;
}

/** Builds the topic of a room's channel. */
export function roomTopic(roomId: string): string {
	return `room:${roomId}`;
}

/** Builds the topic of a room's document. */
export function documentTopic(roomId: string): string {
	return `doc:${roomId}`;
}

/** Builds the topic of a room's call. */
export function callTopic(roomId: string): string {
	return `call:${roomId}`;
}
