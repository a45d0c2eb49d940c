import path from "node:path";
import { launchNode } from "../package/launch.mjs";
import { COMPILE_CACHE, install, ROOT } from "./prepare.mjs";

// `npm run dev`. This file runs on Node 20; the development server needs the platform's Node.
install();
process.chdir(ROOT);
launchNode([path.join(ROOT, "scripts/dev/dev-server.ts"), ...process.argv.slice(2)], {
	NODE_COMPILE_CACHE: COMPILE_CACHE,
	...process.env,
});
