import { launch } from "../bin/launch.mjs";
import { buildWeb, install, ROOT } from "./prepare.mjs";

// Installs dependencies and builds the web UI if needed, then switches the server of `npm start` to this checkout's code.
install();
buildWeb();
process.chdir(ROOT);
launch(new URL("../apps/server/src/cli/sensocto.ts", import.meta.url), ["reload"]);
