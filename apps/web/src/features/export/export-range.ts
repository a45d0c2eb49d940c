import { DAY_MS, HOUR_MS } from "@sensocto/protocol";

/** Labels of the exportable time ranges. */
export const EXPORT_RANGES = {
	all: "all stored data",
	shown: "the visible time range",
	hour: "the last hour",
	day: "the last 24 hours",
	span: "a custom time range",
} as const;

/** One of {@link EXPORT_RANGES}. */
export type ExportRangeKind = keyof typeof EXPORT_RANGES;

/** The user's selection. `from` and `to` are in this device's local time. */
export interface ExportChoice {
	readonly period: ExportRangeKind;
	readonly from: string;
	readonly to: string;
}

const LENGTH_MS: Partial<Record<ExportRangeKind, number>> = { hour: HOUR_MS, day: DAY_MS };

/** Returns the selected range in server time (ms): empty for all data, undefined for an incomplete selection. */
export function exportRange(
	{ from, period, to }: ExportChoice,
	nowMs: number,
	shown: { readonly fromMs: number; readonly toMs: number } | undefined,
): { readonly fromMs?: number; readonly toMs?: number } | undefined {
	const length = LENGTH_MS[period];
	if (length !== undefined) return { fromMs: nowMs - length };
	if (period === "all") return {};
	if (period === "shown") return shown;
	const [fromMs, toMs] = [new Date(from).getTime(), new Date(to).getTime()];
	return fromMs <= toMs ? { fromMs, toMs } : undefined;
}
