import { DEMO_ROOM_ID } from "@sensocto/protocol";
import { numberText } from "../text/number-text.ts";
import { word } from "../text/word.ts";

interface Named {
	readonly name: string;
}

/** A session, or its report. */
interface NamedSession extends Named {
	readonly phases: readonly Named[];
	readonly plan?: readonly Named[];
}

/** The names without a number that the demo gives to its sessions and phases. */
const FIXED_NAMES = [
	"Baseline",
	"Paced breathing",
	"Rest",
	"Demo session (simulated)",
	"Resonance test (simulated)",
];

function translate(name: string): string {
	const rate = /^Breathing at (\d(?:\.\d)?)\/min$/.exec(name)?.[1];
	if (rate !== undefined) return `Breathing at ${numberText(Number(rate), 1)}/min`;
	const week = /^Week (\d) \(simulated\)$/.exec(name)?.[1];
	if (week !== undefined) return `Week ${week} (simulated)`;
	return FIXED_NAMES.includes(name) ? word(name) : name;
}

const renamed = <T extends Named>(item: T): T => ({ ...item, name: translate(item.name) });

/** Translates the names of a demo session and its phases, which are stored in English. Other rooms' names are users' text. */
export function withDemoNames<T extends NamedSession>(session: T, roomId: string | null): T {
	if (roomId !== DEMO_ROOM_ID) return session;
	return {
		...renamed(session),
		phases: session.phases.map(renamed),
		...(session.plan && { plan: session.plan.map(renamed) }),
	};
}
