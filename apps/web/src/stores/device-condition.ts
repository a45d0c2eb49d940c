import type { ClientHealth } from "@sensocto/protocol";

/** The Battery Status API, which some browsers have. */
export interface Battery extends EventTarget {
	/** 0..1. */
	readonly level: number;
	readonly charging: boolean;
}

/** The part of the Network Information API that some browsers have. */
export interface NetworkInformation extends EventTarget {
	readonly saveData?: boolean;
	readonly effectiveType?: string;
}

/** The `navigator` APIs that report the device's status. */
export interface DeviceNavigator {
	getBattery?(): Promise<Battery>;
	readonly connection?: NetworkInformation;
}

/** Reports the battery status and data saver setting, immediately and on every change. Returns a stop function. */
export function watchDevice(navigator: DeviceNavigator, report: (health: ClientHealth) => void): () => void {
	const listeners = new AbortController();
	const { signal } = listeners;
	const { connection } = navigator;
	if (connection !== undefined) {
		const onConnection = (): void => {
			const { effectiveType, saveData } = connection;
			const type = effectiveType !== undefined && { networkEffectiveType: effectiveType };
			report({ saveData: saveData === true, ...type });
		};
		onConnection();
		connection.addEventListener("change", onConnection, { signal });
	}
	navigator.getBattery?.().then(
		(battery) => {
			if (signal.aborted) return;
			const onBattery = (): void =>
				report({ batteryLevel: battery.level, batteryCharging: battery.charging });
			onBattery();
			for (const event of ["levelchange", "chargingchange"])
				battery.addEventListener(event, onBattery, { signal });
		},
		() => {
			// The permissions policy may block the battery API. No battery cap applies then.
		},
	);
	return () => listeners.abort();
}
