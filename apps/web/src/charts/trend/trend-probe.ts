import type { ValueRange } from "./data/settled-range.ts";
import type { PanelData } from "./panel-data.ts";

/** The state of a drawn trend, exposed to tests. */
export interface TrendReading {
	/** Edges of the window, epoch ms. */
	fromMs: number;
	toMs: number;
	/** The points drawn. */
	data: PanelData;
	/** The range of the left axis. */
	range: ValueRange | undefined;
	alarmLimits: readonly number[];
}

declare global {
	interface Window {
		__trends?: Map<string, TrendReading>;
	}
}

/** Records a drawn trend under its label. Does nothing unless a test has created `window.__trends`. */
export function trendProbe(label: string, reading: TrendReading): void {
	window.__trends?.set(label, reading);
}
