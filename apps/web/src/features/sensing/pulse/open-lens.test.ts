import { expect, it } from "vitest";
import { type Cameras, openLens } from "./open-lens.ts";

/** A phone that opens one camera at a time, and the wide lens by default. */
function phone(torchId: string): Cameras {
	const ids = ["front", "back wide", "back broken", "back tele", "back main"];
	let isBusy = false;
	return {
		enumerateDevices: async () => ids.map((id) => ({ deviceId: id, kind: "videoinput", label: id })),
		getUserMedia: async ({ video }: { video: { deviceId?: { exact: string } } }) => {
			const deviceId = video.deviceId?.exact ?? "back wide";
			if (!ids.includes(deviceId)) throw new DOMException("", "OverconstrainedError");
			if (isBusy || deviceId === "back broken") throw new DOMException("", "NotReadableError");
			isBusy = true;
			const track = {
				applyConstraints: async () => {},
				getCapabilities: () => ({ torch: deviceId === torchId }),
				getSettings: () => ({ deviceId }),
				stop: () => {
					isBusy = false;
				},
			};
			return { getTracks: () => [track], getVideoTracks: () => [track] };
		},
	} as unknown as Cameras;
}

it.each([
	["the rear lens with a torch", "back main", "", "back main"],
	["the default lens if no rear lens has a torch", "front", "", "back wide"],
	["the user's lens even without a torch", "back main", "back tele", "back tele"],
	["a lens with a torch if the user's is gone", "back main", "unplugged", "back main"],
])("opens %s", async (_, torchId, preferredId, id) => {
	expect(await openLens(phone(torchId), preferredId)).toMatchObject({ id, isLit: id === torchId });
});

it.each([
	["Back Camera", "Back Triple Camera", "Back Dual Camera", "Back Ultra Wide Camera"],
	["Rückkamera", "Rückseitige Dual-Weitwinkelkamera", "Rückseitige Triple-Kamera"],
	["背面カメラ", "背面デュアル広角カメラ", "背面超広角カメラ"],
])("opens an iPhone's single lens %s in place of its combined camera", async (main, ...others) => {
	const getCapabilities = () => ({ facingMode: ["environment"], torch: true });
	const cameras = {
		enumerateDevices: async () =>
			[...others, main].map((label) => ({ deviceId: label, kind: "videoinput", label, getCapabilities })),
		getUserMedia: async ({ video }: { video: { deviceId?: { exact: string } } }) => {
			const getSettings = () => ({ deviceId: video.deviceId?.exact ?? others[0] });
			const track = { applyConstraints: async () => {}, getCapabilities, getSettings, stop: () => {} };
			return { getTracks: () => [track], getVideoTracks: () => [track] };
		},
	} as unknown as Cameras;
	expect(await openLens(cameras, "")).toMatchObject({ id: main, isLit: true });
});
