import { fileURLToPath } from "node:url";
import { launchNode } from "../bin/launch.mjs";
import { COMPILE_CACHE, install, ROOT } from "./prepare.mjs";

// `npm run dev`. This file runs on Node 20; the development server needs the platform's Node.
install();
process.chdir(ROOT);
launchNode([fileURLToPath(new URL("./dev/dev-server.ts", import.meta.url)), ...process.argv.slice(2)], {
	NODE_COMPILE_CACHE: COMPILE_CACHE,
	...process.env,
});
