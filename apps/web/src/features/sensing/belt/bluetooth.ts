/** The subset of Web Bluetooth that is used. TypeScript does not include its types. */
export interface Bluetooth {
	requestDevice(options: {
		filters?: readonly { services?: readonly string[]; namePrefix?: string }[];
		acceptAllDevices?: boolean;
		optionalServices: readonly string[];
	}): Promise<BluetoothDevice>;
	/** Returns the devices that the user has chosen before. Few browsers have it. */
	getDevices?(): Promise<BluetoothDevice[]>;
}

export interface BluetoothDevice extends EventTarget {
	readonly name?: string;
	readonly gatt?: BluetoothServer;
}

export interface BluetoothServer {
	readonly connected: boolean;
	connect(): Promise<BluetoothServer>;
	disconnect(): void;
	getPrimaryService(service: string): Promise<BluetoothService>;
}

export interface BluetoothService {
	getCharacteristic(characteristic: string): Promise<BluetoothCharacteristic>;
}

export interface BluetoothCharacteristic extends EventTarget {
	readonly value?: DataView;
	readonly properties?: Readonly<Record<"notify" | "indicate" | "write" | "writeWithoutResponse", boolean>>;
	readValue(): Promise<DataView>;
	startNotifications(): Promise<unknown>;
	writeValueWithResponse(value: Uint8Array<ArrayBuffer>): Promise<void>;
	writeValueWithoutResponse(value: Uint8Array<ArrayBuffer>): Promise<void>;
}

/** Subscribes to a characteristic's notifications, and returns the characteristic. */
export async function onValue(
	service: BluetoothService,
	characteristic: string,
	take: (value: DataView) => void,
): Promise<BluetoothCharacteristic> {
	const source = await service.getCharacteristic(characteristic);
	source.addEventListener("characteristicvaluechanged", () => {
		if (source.value !== undefined) take(source.value);
	});
	await source.startNotifications();
	return source;
}

/** Returns a service, or undefined if the device does not have it. */
export async function findService(
	server: BluetoothServer,
	uuid: string,
): Promise<BluetoothService | undefined> {
	try {
		return await server.getPrimaryService(uuid);
	} catch (error) {
		if (error instanceof Error && error.name === "NotFoundError") return undefined;
		throw error;
	}
}

/**
 * Returns whether connecting has failed because the browser has forgotten the device. Chromium does so some minutes after
 * it last saw one, and finds it again only through the chooser. Only the message distinguishes this error.
 */
export const isForgotten = (error: unknown): boolean =>
	error instanceof Error && error.message.includes("no longer in range");
