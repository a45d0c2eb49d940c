import type { AttributeType } from "./attribute-type.ts";
import { type ScalarOptions, scalar } from "./define.ts";

const PERCENT = {
	digits: 0,
	plausible: [0, 100],
	display: [0, 100],
	intervalMs: 2000,
	lens: "host",
	// Under the same names, devices also send bytes and CPU time.
	precision: 64,
} satisfies ScalarOptions;

/** Types for host computer metrics. */
export const HOST: readonly AttributeType[] = [
	scalar("cpu", "CPU usage", "%", { ...PERCENT, aliases: ["cpu_usage"] }),
	scalar("memory", "Memory usage", "%", { ...PERCENT, aliases: ["memory_usage"] }),
	scalar("load", "Load average", null, {
		digits: 2,
		plausible: [0, 10_000],
		display: [0, 8],
		intervalMs: 2000,
		lens: "host",
		precision: 64,
		aliases: ["load_average"],
	}),
	scalar("disk", "Disk usage", "%", { ...PERCENT, intervalMs: 10_000, aliases: ["disk_usage"] }),
	scalar("disk_free", "Free disk space", "GB", {
		digits: 1,
		intervalMs: 10_000,
		lens: "host",
		precision: 64,
	}),
	scalar("cpu_temperature", "CPU temperature", "°C", {
		plausible: [-40, 125],
		display: [20, 100],
		intervalMs: 2000,
		lens: "host",
	}),
	scalar("uptime", "Uptime", "s", { digits: 0, intervalMs: 10_000, lens: "host", precision: 64 }),
];
