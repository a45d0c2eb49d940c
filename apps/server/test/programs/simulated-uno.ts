import { execFileSync } from "node:child_process";
import { existsSync, globSync } from "node:fs";
import path from "node:path";
import { launchProcess } from "@sensocto/testkit";

const ARDUINO = "/usr/share/arduino/hardware/arduino/avr";
const SIMAVR = "/usr/include/simavr";

/** A file that exists if the simulator is installed. */
export const SIMAVR_HEADER = `${SIMAVR}/parts/uart_pty.h`;

/** The example that switches an LED over USB. */
export const LED_SKETCH = path.join(import.meta.dirname, "../../../../examples/usb_led/usb_led.ino");

/** Compiles sketches for an Arduino Uno, and runs them in simavr. */
export class SimulatedUno {
	readonly #folder: string;
	readonly #simulator: string;

	/** @param folder receives the compiled programs. */
	constructor(folder: string) {
		this.#folder = folder;
		this.#simulator = path.join(folder, "simulated-uno");
		const libraries = ["-lsimavrparts", "-lsimavr", "-lelf", "-lpthread", "-lutil"];
		const flags = ["-std=gnu23", "-O2", `-I${SIMAVR}`, `-I${SIMAVR}/parts`, "-o", this.#simulator];
		execFileSync("gcc", [...flags, path.join(import.meta.dirname, "simulated-uno.c"), ...libraries]);
	}

	/** Starts a sketch. `port` becomes a link to the board's serial port. */
	async start(sketch: string, port: string): ReturnType<typeof launchProcess> {
		const firmware = path.join(this.#folder, `${path.basename(sketch)}.elf`);
		if (!existsSync(firmware)) compile(sketch, firmware);
		const board = await launchProcess(this.#simulator, [firmware, port]);
		await board.waitForOutput(/is running/);
		return board;
	}
}

function compile(sketch: string, firmware: string): void {
	const core = `${ARDUINO}/cores/arduino`;
	const uno = ["-mmcu=atmega328p", "-DF_CPU=16000000L", "-DDECIMAL_DIG=__DECIMAL_DIG__"];
	const includes = [`-I${core}`, `-I${ARDUINO}/variants/standard`];
	const small = ["-std=gnu++11", "-Os", "-w", "-fno-exceptions", "-ffunction-sections", "-Wl,--gc-sections"];
	const coreFiles = globSync(
		`${core}/{wiring.c,wiring_digital.c,hooks.c,main.cpp,abi.cpp,Print.cpp,Stream.cpp,WString.cpp,HardwareSerial.cpp,HardwareSerial0.cpp}`,
	);
	const files = [...coreFiles, "-x", "c++", sketch];
	execFileSync("avr-gcc", [...uno, ...includes, ...small, "-o", firmware, ...files]);
}
