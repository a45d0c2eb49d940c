import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { Answer } from "../browser-session.ts";
import type { Device } from "./device.ts";
import type { Entry, Range, Signal } from "./ledger.ts";

/** A request to one route, and what it does to the ledger if the server accepts it. */
interface Edit {
	/** The values of the route's parameters other than `id`. */
	readonly params?: Readonly<Record<string, string>>;
	readonly query?: object;
	readonly body?: object;
	/** Whether other samples, a session or later edits may stand in its way. The ledger must then stay as it is. */
	readonly mayConflict?: boolean;
	readonly apply: (response: Answer["body"]) => void | Promise<void>;
}

/** Chooses an edit, or returns undefined if the ledger has nothing for it. */
type EditOf = (device: Device) => Edit | undefined;

const ALL_TIME: Range = { from: 0, to: Number.MAX_SAFE_INTEGER };
const SHIFTS_MS = [-2 * DAY_MS, -HOUR_MS, -3 * MINUTE_MS, -20_000, -1, 20_000, 3 * MINUTE_MS, HOUR_MS];

/** The server retains the original samples of this many rescalings per signal, and refuses another one. */
const MAX_RESCALINGS = 5;

const SCALES = [
	{ factor: 0.1, offset: 0 },
	{ factor: 1.8, offset: 0.25 },
	{ factor: 1 / 3, offset: 0 },
];
/** For the signals with 32 bits. */
const EXACT_SCALES = [
	{ factor: 0.5, offset: 30 },
	{ factor: 1, offset: 8 },
];

/** The routes that edit stored samples. */
export const EDITS: Readonly<Record<string, EditOf>> = {
	"DELETE /api/sensors/:id/samples": deletion,
	"DELETE /api/sensors/:id/data": deletion,

	"DELETE /api/sensors/:id": (device) => {
		const { ledger, rng } = device;
		// This leaves few samples for the other edits.
		if (ledger.visible.length === 0 || rng.chance(0.7)) return undefined;
		return { apply: async () => ledger.hide(await newestRemoval(device), ledger.samples, true) };
	},

	"POST /api/sensors/:id/samples/missing": (device) => {
		const { ledger, rng } = device;
		const chosen = choose(device);
		if (chosen === undefined) return undefined;
		const { range, signal } = chosen;
		const candidates = ledger.within(range ?? ALL_TIME, signal).filter(({ isHidden }) => !isHidden);
		const min = rng.pick(candidates).value;
		const max = min + rng.pick([0, 3]);
		const marked = candidates.filter(({ value }) => value >= min && value <= max);
		return {
			body: { attribute: signal, ...range, min, max },
			apply: ({ removal }) => ledger.hide(removal.id, marked),
		};
	},

	"POST /api/sensors/:id/samples/shift": (device) => {
		const { ledger, rng } = device;
		const earlier = ledger.entries.findLast(({ kind }) => kind === "shift");
		if (earlier !== undefined && rng.chance(0.5)) return undoObject(device, earlier);
		const chosen = choose(device);
		if (chosen === undefined) return undefined;
		// The margin keeps the request from being the exact reverse of an earlier one, which would undo that.
		const range = chosen.range && { ...chosen.range, from: chosen.range.from - 1 };
		const byMs = rng.pick(SHIFTS_MS);
		const samples = ledger.within(range ?? ALL_TIME);
		return {
			body: { ...range, by_ms: byMs },
			mayConflict: range !== undefined,
			apply: ({ edit, undo }) => ledger.shift(edit?.id, samples, byMs, undo),
		};
	},

	"POST /api/sensors/:id/samples/rescale": (device) => {
		const { ledger, rng } = device;
		const chosen = choose(device);
		if (chosen === undefined) return undefined;
		const { range, signal } = chosen;
		const { factor, offset } = rng.pick(signal === "level" ? SCALES : EXACT_SCALES);
		const samples = ledger.within(range ?? ALL_TIME, signal);
		return {
			body: { attribute: signal, ...range, factor, offset },
			mayConflict: ledger.entries.filter(({ kind }) => kind === "rescale").length >= MAX_RESCALINGS,
			apply: ({ edit }) => ledger.rescale(edit.id, samples, factor, offset),
		};
	},

	"POST /api/sensors/:id/restore": ({ ledger }) => {
		const removals = ledger.entries.filter(({ kind }) => kind === "removal");
		if (removals.length === 0) return undefined;
		const first = removals.findLastIndex(({ isWhole }) => isWhole);
		return {
			apply: () => {
				for (const removal of removals.slice(Math.max(0, first))) ledger.undo(removal);
			},
		};
	},

	"POST /api/sensors/:id/edits/:edit/undo": ({ ledger, rng }) => {
		if (ledger.entries.length === 0 || ledger.visible.length === 0) return undefined;
		const entry = rng.pick(ledger.entries);
		return {
			params: { edit: entry.id },
			mayConflict: entry.kind !== "removal",
			apply: () => ledger.undo(entry),
		};
	},
};

/** The other routes that change a sensor. None of them changes its stored samples. */
export const OTHER_ROUTES: readonly string[] = [
	"DELETE /api/sensors/:id/attributes/:attribute/corrections/:correction",
	"DELETE /api/sensors/:id/attributes/:attribute/control",
	"DELETE /api/sensors/:id/links/:other",
	"DELETE /api/sensors/:id/offer",
	"DELETE /api/sensors/:id/rooms/:room",
	"DELETE /api/sensors/:id/notes",
	"DELETE /api/sensors/:id/notes/:annotation",
	"DELETE /api/sensors/:id/wearers/:recording",
	"PATCH /api/sensors/:id",
	"PATCH /api/sensors/:id/attributes/:attribute",
	"PATCH /api/sensors/:id/clock",
	"PATCH /api/sensors/:id/rooms/:room",
	"POST /api/sensors/:id/attributes/:attribute/corrections",
	"POST /api/sensors/:id/attributes/:attribute/commands",
	"POST /api/sensors/:id/pause",
	"POST /api/sensors/:id/recipe/preview",
	"PUT /api/sensors/:id/attributes/:attribute/control",
	"PUT /api/sensors/:id/links/:other",
	"PUT /api/sensors/:id/offer",
	"PUT /api/sensors/:id/recipe",
	"PUT /api/sensors/:id/wearers/:recording",
];

/**
 * Sends an edit to one of the routes, and applies it to the ledger if the server accepts it.
 *
 * @returns undefined if the ledger has nothing for this route
 */
export async function tryEdit(device: Device, route: string): Promise<"accepted" | "refused" | undefined> {
	const edit = EDITS[route]!(device);
	if (edit === undefined) return undefined;
	const [method, pattern] = route.split(" ") as [string, string];
	const params: Record<string, string> = { id: device.sensorId, ...edit.params };
	const path = pattern.replace(/:(\w+)/g, (_, name) => params[name]!);
	const query = new URLSearchParams({ ...edit.query });
	device.note(`${route} ${JSON.stringify({ ...edit.params, ...edit.query, ...edit.body })}`);
	const { rig } = device;
	const { body, status } = await rig.inTurn(() => rig.owner.send(method, `${path}?${query}`, edit.body));
	if (status === 409 && edit.mayConflict) {
		device.note(`refused: ${body.details.received}`);
		return "refused";
	}
	if (status !== 200) throw new Error(`the edit failed with status ${status}: ${JSON.stringify(body)}`);
	await edit.apply(body);
	return "accepted";
}

function deletion(device: Device): Edit | undefined {
	const { ledger, rng } = device;
	const chosen = choose(device);
	if (chosen?.range === undefined) return undefined;
	const signal = rng.chance(0.5) ? chosen.signal : undefined;
	const samples = ledger.within(chosen.range, signal);
	return {
		query: { ...chosen.range, ...(signal && { attribute: signal }) },
		apply: async () => ledger.hide(await newestRemoval(device), samples),
	};
}

/** Sends the `undo` object of a shift. */
function undoObject({ ledger }: Device, shift: Entry): Edit | undefined {
	if (ledger.visible.length === 0) return undefined;
	return { body: shift.request!, mayConflict: true, apply: () => ledger.undo(shift) };
}

/** Chooses a signal with visible samples, and a range from one of them to a later one. No range means all times. */
function choose({ ledger, rng }: Device): { signal: Signal; range?: Range } | undefined {
	const bySignal = Map.groupBy(ledger.visible, ({ signal }) => signal);
	if (bySignal.size === 0) return undefined;
	const signal = bySignal.has("level") && rng.chance(0.5) ? "level" : rng.pick([...bySignal.keys()]);
	if (rng.chance(0.35)) return { signal };
	const times = bySignal.get(signal)!.map(({ time }) => Math.floor(time));
	// A choice among milliseconds would nearly always fall into a fast signal.
	const seconds = [
		...Map.groupBy(
			times.sort((a, b) => a - b),
			(time) => Math.floor(time / 1_000),
		).values(),
	];
	const first = rng.int(0, seconds.length - 1);
	const last = Math.min(first + rng.pick([0, 3, 10, 100]), seconds.length - 1);
	const ends = [rng.pick(seconds[first]!), rng.pick(seconds[last]!)];
	return { signal, range: { from: Math.min(...ends), to: Math.max(...ends) } };
}

async function newestRemoval({ rig, sensorId }: Device): Promise<string> {
	return (await rig.owner.ok("GET", `/api/sensors/${sensorId}/removals`)).removals[0].id;
}
