import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";

const LAUNCH = new URL("../../../../bin/launch.mjs", import.meta.url).href;

it.each([
	["process.exit(70)", 70],
	["process.kill(process.pid, 'SIGKILL')", 137],
	["process.kill(process.pid, 'SIGTERM')", 0],
])("reports the server's %s as exit status %i", (server, status) => {
	const launcher = `import { launchNode } from "${LAUNCH}"; launchNode(["-e", ${JSON.stringify(server)}]);`;
	expect(spawnSync(process.execPath, ["--input-type=module", "-e", launcher]).status).toBe(status);
});
