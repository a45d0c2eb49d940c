/** The machine to search; every field defaults to the current one. */
export interface Machine {
	readonly env?: NodeJS.ProcessEnv;
	readonly exists?: (file: string) => boolean;
	readonly platform?: NodeJS.Platform;
}

/** Returns the path of a Chromium-based browser, or `undefined` if none is installed. */
export function findChromium(machine?: Machine): string | undefined;
