import { describe, expect, it } from "vitest";
import { defaultDataFolder } from "./default-data-folder.ts";

const here = { env: {}, platform: "linux", home: "/home/ada" } as const;

describe.skipIf(process.platform === "win32")("defaultDataFolder", () => {
	it("is .data of the current folder in a checkout", () => {
		const program = "/home/ada/sensocto/apps/server/src/cli";
		expect(defaultDataFolder({ ...here, program, current: "/home/ada/sensocto" })).toBe(
			"/home/ada/sensocto/.data",
		);
	});

	it("is .data of the project that has Sensocto installed, from any of its subfolders", () => {
		const program = "/home/ada/lab/node_modules/sensocto/dist/apps/server/src/cli";
		for (const current of ["/home/ada/lab", "/home/ada/lab/notes/2026"]) {
			expect(defaultDataFolder({ ...here, program, current })).toBe("/home/ada/lab/.data");
		}
	});

	it("is the user's application data folder when installed globally or run by npx", () => {
		for (const program of [
			"/usr/lib/node_modules/sensocto/dist/apps/server/src/cli",
			"/home/ada/.npm/_npx/5f2a/node_modules/sensocto/dist/apps/server/src/cli",
		]) {
			const at = { ...here, program, current: "/home/ada/lab" };
			expect(defaultDataFolder(at)).toBe("/home/ada/.local/share/sensocto");
			expect(defaultDataFolder({ ...at, env: { XDG_DATA_HOME: "/data" } })).toBe("/data/sensocto");
			expect(defaultDataFolder({ ...at, platform: "darwin" })).toBe(
				"/home/ada/Library/Application Support/Sensocto",
			);
		}
	});
});
