/** The machine to search; every field defaults to the current one. */
export interface Machine {
	readonly env?: NodeJS.ProcessEnv;
	readonly exists?: (file: string) => boolean;
	readonly platform?: NodeJS.Platform;
}

/** Returns the path of a Chromium-based browser, or `undefined` if none is installed. */
export function findChromium(machine?: Machine): string | undefined;

/** Returns the notice that the browser tests did not run, with the command that installs a browser. */
export function withoutChromium(platform?: NodeJS.Platform): string;
