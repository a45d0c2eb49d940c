import type { SynchronyUpdate } from "@sensocto/protocol";
import { ALL_HISTORY } from "../../policy/may.ts";
import type { VisibleSensors } from "../../policy/visible-sensors.ts";
import { SPECTRUM_OVER_MS } from "./sync-member.ts";

/** Removes the parts of a synchrony update, given as JSON, that are computed from history that the viewer may not read. */
export function withoutHiddenPast(
	json: string,
	visibleSensors: Pick<VisibleSensors, "historyStart">,
): string {
	if (!json.includes('"past"') && !json.includes('"spectrum"')) return json;
	const update: SynchronyUpdate = JSON.parse(json);
	let start = ALL_HISTORY;
	for (const member of update.members) {
		const own = visibleSensors.historyStart(member.sensor_id);
		if (own > update.at - SPECTRUM_OVER_MS) delete member.spectrum;
		start = Math.max(start, own);
	}
	const { past } = update;
	if (past !== undefined)
		past.index = past.index.map((value, step) => (past.from + step * past.step_ms < start ? null : value));
	return JSON.stringify(update);
}
