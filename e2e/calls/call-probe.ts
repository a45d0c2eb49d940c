/** What a page has received of one source of one participant. */
export interface Reception {
	readonly topology: "mesh" | "janus";
	readonly frames: number;
	readonly packets: number;
	readonly bytes: number;
	readonly lost: number;
	readonly width: number;
	readonly isPaused: boolean;
	/** Type of the local candidate in use, such as `relay`. */
	readonly route: string | undefined;
}

/** The camera of a test page: the browser's fake device, a picture that compresses badly, or one that flashes at each beat. */
export type TestCamera = "fake" | "noise" | { readonly beatMs: number };

declare global {
	interface Window {
		callProbe: {
			readonly connections: RTCPeerConnection[];
			/** The tracks that the page has captured. */
			readonly captured: MediaStreamTrack[];
			/** Whether the page reports a pair that cannot connect, which moves the call to Janus. Default: false. */
			reportsUnreachable?: boolean;
			/** Returns the receptions by `source user_id`. */
			report(): Promise<Record<string, Reception>>;
		};
	}
}

/**
 * Runs in a page before its scripts. It records the peer connections, and limits the camera to 480×270 at 10 frames per
 * second: the smallest picture of which Chromium sends two simulcast layers.
 */
export function installCallProbe(camera: TestCamera): void {
	const [connections, captured]: [RTCPeerConnection[], MediaStreamTrack[]] = [[], []];
	const size = { width: 480, height: 270 };
	window.RTCPeerConnection = new Proxy(RTCPeerConnection, {
		construct: (Original, [configuration]) => {
			const connection = new Original(configuration);
			// The room's document has connections too.
			if (configuration?.bundlePolicy === "max-bundle") connections.push(connection);
			return connection;
		},
	});

	// On a busy machine, the browser would lower the resolution by itself.
	const { setParameters } = RTCRtpSender.prototype;
	RTCRtpSender.prototype.setParameters = function (parameters) {
		return setParameters.call(this, { ...parameters, degradationPreference: "maintain-resolution" });
	};

	// On a busy machine, a slow connection would move the call before the test has checked the mesh.
	const { send } = WebSocket.prototype;
	WebSocket.prototype.send = function (data) {
		const isUnreachable = typeof data === "string" && data.includes('"kind":"unreachable"');
		if (!isUnreachable || window.callProbe.reportsUnreachable) send.call(this, data);
	};

	function paintedCamera(): MediaStream {
		const canvas = Object.assign(document.createElement("canvas"), size);
		const context = canvas.getContext("2d")!;
		setInterval(
			() => {
				if (typeof camera === "object") {
					context.fillStyle = Date.now() % camera.beatMs < 200 ? "#fff" : "#000";
					return context.fillRect(0, 0, size.width, size.height);
				}
				for (let patch = 0; patch < 60; patch++) {
					context.fillStyle = `hsl(${Math.random() * 360} 60% 50%)`;
					context.fillRect(Math.random() * size.width, Math.random() * size.height, 30, 30);
				}
			},
			camera === "noise" ? 100 : 33,
		);
		return canvas.captureStream();
	}

	const { mediaDevices } = navigator;
	const getUserMedia = mediaDevices?.getUserMedia.bind(mediaDevices);
	if (mediaDevices !== undefined)
		mediaDevices.getUserMedia = async ({ audio = false, video } = {}) => {
			const limited = video !== undefined && { ...(video as MediaTrackConstraints), ...size, frameRate: 10 };
			// Speech processing is expensive, and a fake microphone does not need it.
			const raw = { autoGainControl: false, echoCancellation: false, noiseSuppression: false };
			const stream = await getUserMedia({
				audio: audio && { ...(audio as MediaTrackConstraints), ...raw },
				video: limited,
			});
			const isPainted = limited !== false && camera !== "fake";
			if (isPainted) for (const track of stream.getTracks()) track.stop();
			const result = isPainted ? paintedCamera() : stream;
			captured.push(...result.getTracks());
			return result;
		};

	/** The elements of cameras stay listed, because a camera that is turned off loses its tile and must be measured too. */
	const cameras = new Map<string, { element: HTMLVideoElement; track: MediaStreamTrack | undefined }>();

	async function report(): Promise<Record<string, Reception>> {
		const all: Record<string, Reception> = {};
		const players = new Map(cameras);
		for (const element of document.querySelectorAll<HTMLVideoElement>("[data-source] > :last-child")) {
			const key = `${element.parentElement!.dataset.source} ${element.closest<HTMLElement>("[data-of]")!.dataset.of}`;
			const player = { element, track: (element.srcObject as MediaStream).getTracks()[0] };
			players.set(key, player);
			if (key.startsWith("camera ")) cameras.set(key, player);
		}
		for (const [key, { element, track }] of players) {
			const has = (connection: RTCPeerConnection) =>
				connection.getReceivers().find((each) => each.track === track);
			const connection = connections.find((each) => each.signalingState !== "closed" && has(each));
			if (connection === undefined) continue;
			const stats = await has(connection)!.getStats();
			const find = (type: string) => [...stats.values()].find((each) => each.type === type);
			const rtp = find("inbound-rtp") ?? {};
			all[key] = {
				topology: connection.sctp ? "mesh" : "janus",
				frames: rtp.framesDecoded ?? 0,
				packets: rtp.packetsReceived ?? 0,
				bytes: rtp.bytesReceived ?? 0,
				lost: rtp.packetsLost ?? 0,
				width: element.videoWidth ?? 0,
				isPaused: element.paused || !element.isConnected,
				route: stats.get(stats.get(find("transport")?.selectedCandidatePairId)?.localCandidateId)
					?.candidateType,
			};
		}
		return all;
	}

	window.callProbe = { captured, connections, report };
}
