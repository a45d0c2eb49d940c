import {
	BREATH_STAGES,
	type BreathRatio,
	changePacer,
	isRecord,
	PACER_LIMITS,
	type PacerRequest,
	SensoctoError,
	type SharedPacer,
} from "@sensocto/protocol";
import { invalid } from "../../live/read-request.ts";
import type { SurfaceKind } from "../../live/room-server.ts";
import { type Actor, type Answer, type Request, Surface, type SurfaceContext } from "../../live/surface.ts";

/** The fields of a `start` request. */
type Change = Omit<Extract<PacerRequest, { do: "start" }>, "do">;

const INITIAL: SharedPacer = { rate: 6, ratio: { inhale: 4, hold: 0, exhale: 6 }, run: null };

/**
 * A room's breathing pacer.
 *
 * 1. Only the room's owner and admins change it. Control cannot be requested, because an unanswered request would
 *    take the pacer from a host whose eyes are closed.
 * 2. The state is a function of server time and needs no timer, so it continues after a restart or on another node.
 * 3. A change keeps the current stage of the breath and the progress within it.
 */
export class PacerSurface extends Surface {
	#state: SharedPacer;

	constructor(context: SurfaceContext, saved: SharedPacer = INITIAL) {
		super(context);
		this.#state = saved;
	}

	snapshot(): SharedPacer {
		return this.#state;
	}

	savedState(): SharedPacer {
		return this.#state;
	}

	override receive(payload: unknown, by: Actor): Answer {
		if (!by.mayForce) return new SensoctoError("forbidden");
		return isRecord(payload) && typeof payload.do === "string" ? this.act(payload.do, payload) : undefined;
	}

	protected act(what: string, request: Request): Answer {
		const now = this.context.clock.now();
		if (what === "stop") return this.#publish(changePacer(this.#state, { do: what }, now));
		if (what !== "start" && what !== "set") return undefined;
		const change = readChange(what === "start" ? request : { rate: request.rate, ratio: request.ratio });
		if (change instanceof SensoctoError) return change;
		const { at_ms = now } = request;
		if (typeof at_ms !== "number" || at_ms < 0) return invalid("at_ms", "a server time in ms");
		return this.#publish(changePacer(this.#state, { ...change, do: what }, Math.min(now, at_ms)));
	}

	#publish(state: SharedPacer): Answer {
		this.#state = state;
		this.context.broadcast(state);
		this.context.save();
		return {};
	}
}

function readChange(request: Request): Change | SensoctoError {
	const { ratio, ...rest } = request;
	const given = (["rate", "from_rate", "ramp_ms", "duration_ms"] as const).filter(
		(field) => rest[field] !== undefined,
	);
	const problem = rangeError(rest, given);
	if (problem !== undefined) return problem;
	if (ratio === undefined) return rest;
	if (!isRecord(ratio)) return invalid("ratio", "an object with inhale, hold and exhale");
	// Copy the known fields, so that nothing else is stored and broadcast.
	const { exhale, hold, hold_out, inhale } = ratio;
	const stages = { inhale, hold, exhale, ...(hold_out !== undefined && { hold_out }) };
	return rangeError({ hold_out: 0, ...stages }, BREATH_STAGES) ?? { ...rest, ratio: stages as BreathRatio };
}

/** Returns the error for the first field that is not a number within its limits. */
function rangeError(
	values: Request,
	fields: readonly (keyof typeof PACER_LIMITS)[],
): SensoctoError | undefined {
	for (const field of fields) {
		const [value, [min, max]] = [values[field], PACER_LIMITS[field]];
		if (!(typeof value === "number" && value >= min && value <= max))
			return invalid(field, `a number from ${min} to ${max}`);
	}
	return undefined;
}

/** The entry for the registry of surfaces. */
export const pacer: SurfaceKind = {
	open: (context, saved) => new PacerSurface(context, saved as SharedPacer | undefined),
	isOn: (room) => room.offers("pacer"),
};
