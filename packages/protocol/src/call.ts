/** How media is routed: directly between browsers (mesh), or through the Janus WebRTC server. */
export type CallTopology = "mesh" | "janus";

/** The media sources of a participant, in the order of their media sections (m-lines) in the client's SDP offer. */
export const CALL_SOURCES = ["microphone", "camera", "screen"] as const;

/** A source of media. */
export type CallSource = (typeof CALL_SOURCES)[number];

/** A source of video. */
export type VideoSource = Exclude<CallSource, "microphone">;

/** The video qualities that a receiver can request, from lowest to highest. */
export const CALL_QUALITIES = ["none", "low", "high"] as const;

/**
 * The video quality that a receiver requests for a camera stream. A screen share has only one quality besides `none`.
 */
export type CallQuality = (typeof CALL_QUALITIES)[number];

/** Limits of a call. */
export const CALL_LIMITS = {
	/** Maximum number of participants in a mesh call. */
	meshPeople: 8,
	/**
	 * Maximum number of participants at which a mesh call sends all cameras. Larger calls send only the speaker's camera.
	 */
	meshCameras: 5,
	/** Number of participants at which a call switches to Janus, if Janus is available. */
	janusFrom: 5,
	/** Maximum number of participants in a call through Janus. */
	janusPeople: 20,
	/** Maximum length of a `media_event` as JSON, in characters. */
	signalLength: 131_072,
	/** Rate limit for each channel, in requests per second. Bursts may be twice as large. */
	requestsPerSecond: 100,
} as const;

/** Which media sources a participant is sending. */
export interface CallSending {
	audio_enabled: boolean;
	video_enabled: boolean;
	screen_enabled: boolean;
}

/** The field of {@link CallSending} for each source. */
export const SENDING_FIELD = {
	microphone: "audio_enabled",
	camera: "video_enabled",
	screen: "screen_enabled",
} as const satisfies Record<CallSource, keyof CallSending>;

/** A person in a call. */
export interface CallParticipant extends CallSending {
	/** Unique in the call. It is the person's id, unless all clients share one identity, as in open mode. */
	user_id: string;
	/** Identifies the client. It stays the same when the client reconnects. */
	endpoint_id: string;
	user_info: { name: string };
	/**
	 * Id of the client's own sensor. Set only if all clients share one identity. Otherwise, a participant's sensors are
	 * those whose `owner_id` equals `user_id`.
	 */
	sensor_id?: string;
	/** The client's round-trip time to Janus, once it has reported it. */
	round_trip_ms?: number;
	/** ISO 8601. */
	joined_at: string;
	speaking: boolean;
	/** Whether the client receives all streams over the connections of the current topology. */
	arrived: boolean;
	/** False while the server waits for the client to reconnect. */
	connected: boolean;
	/** See {@link CallJoin.listen_only}. It becomes false when the participant starts to send. */
	listen_only?: boolean;
}

/** A STUN or TURN server, in the form of `RTCIceServer`. */
export interface IceServer {
	urls: string[];
	username?: string;
	credential?: string;
}

/** The network settings that a participant needs to establish media connections. */
export interface CallNetwork {
	ice_servers: IceServer[];
	/** UDP port of the built-in STUN responder, on the host of the socket's URL. Null if there is none. */
	stun_port: number | null;
	/** Whether the client must connect through TURN only. */
	relay_only: boolean;
}

/** Payload of `call_state`. Only participants receive the fields of {@link CallNetwork}. */
export interface CallState extends Partial<CallNetwork> {
	topology: CallTopology;
	/** Changes whenever all media connections must be rebuilt. */
	generation: number;
	/** The participants, in the order in which they joined. */
	people: CallParticipant[];
}

/** Payload of `join_call`. A client that returns to a call includes its last topology and generation. */
export interface CallJoin extends Partial<CallSending> {
	endpoint_id?: string;
	sensor_id?: string;
	/** Whether the client joins only to play the call. If the call is full, it gives up its place to any other client. */
	listen_only?: boolean;
	topology?: CallTopology;
	generation?: number;
}

/** Why the server took a client out of a call; the `reason` of `call_ended`. */
export type CallEndReason = "replaced" | "removed" | "calls_disabled" | "call_full";

/** A stream on the downstream connection from Janus. */
export interface CallStream {
	mid: string;
	of: string;
	source: CallSource;
}

/** The `data` of a `media_event` from a client, without its generation. */
export type ClientMediaEvent =
	| { kind: "signal"; to: string; signal: object }
	/** Starts an attempt to connect to Janus. The server includes `attempt` in all its events about that attempt. */
	| { kind: "publish"; sdp: string; attempt: number }
	| { kind: "answer"; sdp: string }
	| { kind: "want"; of: string; source: VideoSource; quality: CallQuality }
	| { kind: "arrived"; round_trip_ms?: number }
	| { kind: "unreachable" };

/** The `data` of a `media_event` from the server, without its generation. */
export type ServerMediaEvent =
	| { kind: "signal"; from: string; signal: object }
	| { kind: "published"; attempt: number; sdp: string }
	| { kind: "offer"; attempt: number; sdp: string; streams: CallStream[] }
	| { kind: "failed"; attempt: number; reason: string };
