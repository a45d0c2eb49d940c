import { createDatabaseTemplate } from "@sensocto/testkit";
import { buildWeb } from "../scripts/prepare.mjs";

/** Prepares what all tests use. Returns a function that removes what is theirs alone. */
export default function globalSetup(): () => void {
	if (process.env.WEB_DIST === undefined) buildWeb();
	return createDatabaseTemplate();
}
