import { launch } from "../bin/launch.mjs";
import { buildWeb, COMPILE_CACHE, install, ROOT } from "./prepare.mjs";

// Installs dependencies and builds the web UI if needed, then starts the server with the demo scenario.
install();
buildWeb();
process.chdir(ROOT);
launch(
	new URL("../apps/server/src/cli/sensocto.ts", import.meta.url),
	["start", "--demo", ...process.argv.slice(2)],
	{
		NODE_COMPILE_CACHE: COMPILE_CACHE,
		...process.env,
	},
);
