import { get, writable } from "svelte/store";
import { deviceStorage } from "../../../api/browser-storage.ts";
import { type FingerCamera, type OpenCamera, readCamera } from "./finger-camera.ts";
import { type Cameras, type OpenLens, openLens } from "./open-lens.ts";

const LENS_KEY = "sensocto:sense:lens";

interface Run {
	readonly cameras: Cameras;
	readonly listeners: Parameters<OpenCamera>;
	camera?: FingerCamera;
}

/** The camera that measures the pulse. The user can change its lens while it runs. */
class PulseCamera {
	/** Undefined while the pulse is not measured. */
	readonly lens = writable<OpenLens | undefined>();
	#run: Run | undefined;

	async open(cameras: Cameras, ...listeners: Run["listeners"]): Promise<FingerCamera> {
		const run: Run = { cameras, listeners };
		this.#run = run;
		await this.#connect(run, deviceStorage.get(LENS_KEY) ?? "");
		return {
			close: () => {
				run.camera?.close();
				if (this.#run !== run) return;
				this.#run = undefined;
				this.lens.set(undefined);
			},
		};
	}

	/** Changes the lens and stores the choice. If it does not open, another one does, and the result is false. */
	async choose(id: string): Promise<boolean> {
		const run = this.#run;
		if (run === undefined) return false;
		run.camera?.close();
		await this.#connect(run, id);
		const isOpen = get(this.lens)?.id === id;
		if (isOpen) deviceStorage.set(LENS_KEY, id);
		return isOpen;
	}

	async #connect(run: Run, id: string): Promise<void> {
		const lens = await openLens(run.cameras, id);
		const camera = readCamera(lens.stream, ...run.listeners);
		// The user may have stopped, or chosen another lens, in the meantime.
		run.camera?.close();
		run.camera = camera;
		if (this.#run === run) this.lens.set(lens);
		else camera.close();
	}
}

export const pulseCamera = new PulseCamera();
