/** The browser's functions for finding and opening cameras. */
export type Cameras = Pick<MediaDevices, "enumerateDevices" | "getUserMedia">;

/** An open camera, and the cameras among which the user can choose. */
export interface OpenLens {
	readonly stream: MediaStream;
	readonly id: string;
	readonly isLit: boolean;
	readonly options: readonly MediaDeviceInfo[];
}

type Lens = Omit<OpenLens, "options">;

/** Small frames, because the browser converts every pixel of each one to RGB. */
const FORMAT = { width: { ideal: 160 }, frameRate: { ideal: 30 } } as const;

/**
 * Opens the preferred camera, or else a single rear lens with a torch. On phones with several lenses, the default camera
 * often has no torch, or combines the lenses and switches between them at close range.
 *
 * Only its label shows that a camera is combined, and labels are translated. In every language, the others add words to
 * the label of the main lens ("Back Camera", "Back Dual Wide Camera"), so the shortest label comes first.
 *
 * @param preferredId the device ID that the user has chosen, or ""
 */
export async function openLens(cameras: Cameras, preferredId: string): Promise<OpenLens> {
	const preferred = preferredId === "" ? undefined : await openIfAvailable(cameras, preferredId);
	const first = preferred ?? (await open(cameras, { facingMode: "environment" }));
	// Browsers list the cameras only after access is granted. The open one also works without the list.
	const devices = await cameras.enumerateDevices().catch(() => []);
	const options = devices.filter(({ kind }) => kind === "videoinput");
	const rear = options.filter(isRear).sort((a, b) => a.label.length - b.label.length);
	const opened = rear.find(({ deviceId }) => deviceId === first.id);
	const isMainLens = opened === undefined || opened.label.length === rear[0]!.label.length;
	const others = rear.filter((device) => device !== opened || first.isLit);
	if (preferred || (first.isLit && isMainLens) || others.length === 0) return { ...first, options };
	// Only an open camera reports its torch, and phones open one camera at a time.
	closeLens(first);
	for (const { deviceId } of others) {
		const lens = await openIfAvailable(cameras, deviceId);
		if (lens?.isLit) return { ...lens, options };
		if (lens) closeLens(lens);
	}
	return { ...(await open(cameras, { facingMode: "environment" })), options };
}

/** Releases a camera, which also turns off its torch. */
export function closeLens({ stream }: Pick<Lens, "stream">): void {
	for (const track of stream.getTracks()) track.stop();
}

async function open(cameras: Cameras, choice: MediaTrackConstraints): Promise<Lens> {
	const stream = await cameras.getUserMedia({ video: { ...FORMAT, ...choice } });
	const track = stream.getVideoTracks()[0]!;
	const isAccepted = await track
		.applyConstraints({ ...FORMAT, advanced: [{ torch: true } as MediaTrackConstraintSet] })
		.then(
			() => true,
			() => false,
		);
	// A browser can ignore an advanced constraint without an error.
	const { torch } = (track.getCapabilities?.() ?? {}) as { torch?: boolean | boolean[] };
	return {
		stream,
		id: track.getSettings().deviceId ?? "",
		isLit: isAccepted && [torch].flat().includes(true),
	};
}

/** Returns undefined if the camera is gone or busy. */
async function openIfAvailable(cameras: Cameras, id: string): Promise<Lens | undefined> {
	try {
		return await open(cameras, { deviceId: { exact: id } });
	} catch (error) {
		if ((error as Error).name === "NotAllowedError") throw error;
		return undefined;
	}
}

function isRear(device: MediaDeviceInfo): boolean {
	const facing = (device as Partial<InputDeviceInfo>).getCapabilities?.().facingMode;
	return facing?.includes("environment") ?? /back|rear/i.test(device.label);
}
