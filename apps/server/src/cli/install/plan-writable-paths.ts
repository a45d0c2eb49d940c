import { appendFileSync } from "node:fs";
import type { Plan } from "./plan.ts";

/**
 * Plans to mark the unit's `ReadWritePaths=` as optional. Returns whether any is not.
 *
 * systemd does not start a service while such a path is missing, which turns the loss of a backup disk into an outage.
 * The server itself knows which disks it needs.
 */
export function planWritablePaths(plan: Plan, unit: string): boolean {
	const { machine } = plan;
	const words = (property: string): string[] => {
		const value = machine.attempt("systemctl", "show", "--value", `--property=${property}`, "sensocto");
		return value?.match(/"[^"]*"|\S+/g) ?? [];
	};
	const paths = words("ReadWritePaths");
	const optional = paths.map((each) => each.replace(/^("?)-?/, "$1-")).join(" ");
	if (optional === paths.join(" ")) return false;
	// An empty value clears the paths of all earlier files, so only the last one with paths can replace them.
	const file = [unit, ...words("DropInPaths")].findLast((each) =>
		machine.read(each)?.match(/^\s*ReadWritePaths/m),
	);
	if (file === undefined) return false;
	plan.add(`Append ReadWritePaths=${optional} to your ${file}, so that a missing path is no error`, () =>
		appendFileSync(machine.at(file), `\n[Service]\nReadWritePaths=\nReadWritePaths=${optional}\n`),
	);
	return true;
}
