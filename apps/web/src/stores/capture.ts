import { holdAudioSession } from "./audio-session.ts";

/** A feature that captures from the camera or the microphone. */
type CaptureUser = "call" | "sensor";

type Devices = Pick<MediaDevices, "getUserMedia">;

/** Why the loudness sensor pauses: the user is muted in a call, or the call needs the microphone exclusively. */
export type LoudnessPause = "muted" | "exclusive" | undefined;

/** Thrown if the other feature is using the camera. */
export class CameraInUseError extends Error {
	override readonly name = "CameraInUseError";
}

/**
 * Shares the camera and the microphone between a call and this device's sensors. On iPhones, a second capture can mute
 * the first.
 *
 * 1. The camera has one user at a time.
 * 2. A user who is muted in a call shares no loudness either.
 */
export class Capture {
	/** State of the call's microphone. */
	callMicrophone: "closed" | "muted" | "live" = "closed";
	#camera: { readonly user: CaptureUser; readonly track: MediaStreamTrack } | undefined;

	/** Returns the devices for one feature. Stopping a track releases its device. */
	devicesFor(user: CaptureUser, devices: Devices): Devices {
		return {
			getUserMedia: async (constraints) => {
				const camera = this.#camera;
				if (constraints?.video && camera?.track.readyState === "live" && camera.user !== user)
					throw new CameraInUseError();
				const stream = await (constraints?.audio
					? openMicrophone(devices, constraints)
					: devices.getUserMedia(constraints));
				const [track] = stream.getVideoTracks();
				if (track !== undefined) this.#camera = { user, track };
				return stream;
			},
		};
	}

	loudnessPause(isIos: boolean): LoudnessPause {
		if (this.callMicrophone === "closed") return undefined;
		if (isIos) return "exclusive";
		return this.callMicrophone === "muted" ? "muted" : undefined;
	}
}

/** Opens a stream with audio, and keeps the audio session in recording mode until its track ends. */
async function openMicrophone(devices: Devices, constraints: MediaStreamConstraints): Promise<MediaStream> {
	const release = holdAudioSession("microphone");
	try {
		const stream = await devices.getUserMedia(constraints);
		const track = stream.getAudioTracks()[0]!;
		const stop = track.stop.bind(track);
		track.addEventListener("ended", release);
		// Stopping a track fires no event.
		track.stop = () => {
			stop();
			release();
		};
		return stream;
	} catch (error) {
		release();
		throw error;
	}
}

export const capture = new Capture();
