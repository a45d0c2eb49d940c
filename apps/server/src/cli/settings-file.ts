import { readFileSync, statSync } from "node:fs";
import { parseEnv } from "node:util";
import { decodeText } from "@sensocto/formats/text";
import { isServiceLink } from "../setting-names.ts";

/**
 * Loads settings from a file of `NAME=value` lines. Existing environment variables take precedence.
 *
 * A folder of that name is a Python virtual environment and is ignored.
 */
export function loadSettingsFile(file: string, env: Record<string, string | undefined>): void {
	if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return;
	for (const [name, value] of Object.entries(parseEnv(decodeText(readFileSync(file))))) {
		// A variable that Kubernetes sets for a service, such as `MQTT_PORT=tcp://…`, is not a setting. It therefore does
		// not take precedence over the file.
		if (env[name] === undefined || isServiceLink(name, env[name])) env[name] = value;
	}
}
