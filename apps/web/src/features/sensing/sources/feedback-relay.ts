import { type JsonValue, ListenerSet } from "@sensocto/protocol";
import type { SampleClock } from "./sample-clock.ts";
import type { SignalSource } from "./signal-source.ts";

/** Takes the results of this page's feedback. They leave the device only while the source `feedback` is shared. */
export const feedbackResults = new ListenerSet<[attributeId: string, payload: JsonValue]>();

/** Returns the source that makes {@link feedbackResults} signals of this device, so that its consent covers them. */
export function feedbackRelay(time: Pick<SampleClock, "now">): SignalSource {
	return {
		start: async (output) => feedbackResults.add((id, payload) => output.record(id, payload, time.now())),
	};
}
