/** The subset of Web Serial that is used. TypeScript does not include its types. */
export interface Serial extends EventTarget {
	requestPort(): Promise<SerialPort>;
	/** Returns the connected ports that the user has chosen before. */
	getPorts(): Promise<SerialPort[]>;
}

export interface SerialPort extends EventTarget {
	/** A new stream after each non-fatal error; null once the port is disconnected. */
	readonly readable: ReadableStream<Uint8Array> | null;
	readonly writable: WritableStream<Uint8Array> | null;
	getInfo(): { usbVendorId?: number; usbProductId?: number };
	open(options: { baudRate: number; bufferSize: number }): Promise<void>;
	close(): Promise<void>;
}

/** Returns the kind of a port's device. Browsers reveal no serial number, so equal boards cannot be distinguished. */
export function modelOf(port: SerialPort): string {
	const { usbVendorId = 0, usbProductId = 0 } = port.getInfo();
	return `${usbVendorId.toString(16)}:${usbProductId.toString(16)}`;
}
