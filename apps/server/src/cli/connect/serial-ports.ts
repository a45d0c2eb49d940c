import { globSync, statSync } from "node:fs";
import { promisify } from "node:util";
import { printable } from "@sensocto/boards";
import type { SerialPort } from "serialport";

/** A serial port, and the USB device behind it. */
export interface PortInfo {
	readonly path: string;
	readonly manufacturer?: string | undefined;
	readonly serialNumber?: string | undefined;
}

/** The library is optional and has native code, so a process loads it only to use a port. */
async function library(): Promise<typeof SerialPort> {
	try {
		return (await import("serialport")).SerialPort;
	} catch (cause) {
		throw new Error(
			"Serial ports need the optional package serialport. Install Sensocto without --omit=optional, or pipe the port into `sensocto connect -`. The package failed to load",
			{ cause },
		);
	}
}

/** Returns the ports of USB devices. Most computers also have built-in ports with nothing attached. */
export async function usbPorts(): Promise<PortInfo[]> {
	const ports = await library();
	try {
		return (await ports.list()).filter(({ vendorId }) => vendorId !== undefined);
	} catch (error) {
		if (process.platform !== "linux") throw error;
		// The library needs udevadm, which containers lack.
		return globSync("/dev/tty{ACM,USB}*").map((path) => ({ path }));
	}
}

/** Returns the named port, or else the only one. @throws Error that lists the ports if there is not exactly one */
export function choosePort(path: string | undefined, ports: readonly PortInfo[]): PortInfo {
	if (path !== undefined) return ports.find((port) => port.path === path) ?? { path };
	const [first, second] = ports;
	if (first === undefined)
		throw new Error(
			"No board was found on a USB port. Plug one in with a cable that carries data, or name its port: sensocto connect PORT",
		);
	if (second === undefined) return first;
	const rows = ports.map((port) => `  sensocto connect ${port.path}  ${printable(port.manufacturer ?? "")}`);
	throw new Error(["Several boards are connected. Choose one:", ...rows].join("\n"));
}

/** Resolves if a port is still attached. A port whose device has gone may only return empty reads, and no error. */
export const probePort = (port: SerialPort): Promise<void> => promisify(port.drain).call(port);

/** Closes a port, even if its device has gone. */
export const closePort = (port: SerialPort): Promise<void> => new Promise((done) => port.close(() => done()));

/** Opens a port for this process alone. @throws Error that names the cause and the remedy */
export async function openPort(path: string, baudRate: number): Promise<SerialPort> {
	if (
		process.platform !== "win32" &&
		statSync(path, { throwIfNoEntry: false })?.isCharacterDevice() === false
	)
		throw new Error(`${path} is not a serial port. To store a saved log, use sensocto import.`);
	const port = new (await library())({ path, baudRate, autoOpen: false });
	try {
		await promisify(port.open).call(port);
		await probePort(port);
		return port;
	} catch (error) {
		await closePort(port);
		throw new Error(openFailure(path, (error as Error).message));
	}
}

/** Explains why a port did not open. The library reports only the operating system's text, and no code. */
export function openFailure(path: string, reason: string): string {
	// Windows denies access to a port that is in use.
	if (/Cannot lock port|resource busy|Access denied/i.test(reason))
		return `${path} is in use by another program. Close the serial monitor or the browser tab that has it open.`;
	if (/Permission denied/.test(reason))
		return `You have no permission to open ${path}. Join the port's group, usually with \`sudo usermod -aG dialout $USER\`, and log in again.`;
	if (/No such file|File not found/.test(reason))
		return `${path} does not exist. Check the cable, or run sensocto connect without a port to find the board.`;
	if (/Inappropriate ioctl/.test(reason)) return `${path} is not a serial port.`;
	return `${path} could not be opened: ${reason.replace(/^Error:? /, "")}`;
}
