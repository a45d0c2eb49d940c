import { threadId } from "node:worker_threads";
import { SharedThreads } from "../shared-threads.ts";

type Calls = { readonly report: (threadId: number) => Promise<void> };

/** A job reports the id of its thread. With the input `bug`, it then throws. */
export const reportingThreads = new SharedThreads<"bug" | null, Calls>(
	import.meta.url,
	"exports",
	async (input, calls) => {
		await calls.report(threadId);
		if (input === "bug") throw new RangeError("a bug");
	},
);
