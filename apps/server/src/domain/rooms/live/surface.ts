import { type Controller, isRecord, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { ControlLease } from "../control/control-lease.ts";

/** Somebody who acts on what a room shares. */
export interface Actor extends Controller {
	/** May take control at once, whoever holds it. */
	readonly mayForce: boolean;
}

/** What a surface works with. */
export interface SurfaceContext {
	readonly clock: Clock;
	/** Tells everybody in the room. */
	tell(update: object): void;
	/** What is stored of it has changed. */
	keep(): void;
	/** An address is not in use any more: if it is that of a file of this room, the file goes. */
	drop(address: string): void;
	/** Makes an id that nothing else has. */
	id(): string;
}

/** What somebody asks of a surface: what to do, and with what. */
export type Request = Readonly<Record<string, unknown>>;

/** A reply; undefined when that is no request here. */
export type Answer = object | SensoctoError | undefined;

/**
 * Something that all in a room share and one at a time controls.
 *
 * A request `{do: "…"}` is about control, or else about the surface: then who asks must hold control, or nobody does.
 */
export abstract class Surface {
	readonly context: SurfaceContext;
	readonly control: ControlLease;

	constructor(context: SurfaceContext) {
		this.context = context;
		this.control = new ControlLease({
			clock: context.clock,
			changed: () => context.tell({ control: this.control.state }),
		});
	}

	/** All there is to know, for who comes in. */
	abstract whole(): object;

	/** What is stored, to be handed to the next one. */
	abstract kept(): object;

	/** Does what who controls asks for. */
	protected abstract act(what: string, request: Request): Answer;

	/** Does what everybody may who takes part, in control or not. */
	protected abstract note(what: string, request: Request): Answer;

	receive(payload: unknown, by: Actor): Answer {
		if (!isRecord(payload) || typeof payload.do !== "string") return undefined;
		const known = this.#controlled(payload.do, payload, by) ?? this.note(payload.do, payload);
		if (known !== undefined) return known;
		if (!this.control.acts(by))
			return new SensoctoError("not_in_control", { holder: this.control.state.holder?.name });
		return this.act(payload.do, payload);
	}

	close(): void {
		this.control.close();
	}

	#controlled(what: string, request: Request, by: Actor): Answer {
		const { control } = this;
		const revision = typeof request.revision === "number" ? request.revision : undefined;
		switch (what) {
			case "request control":
				control.request(by);
				return {};
			case "cancel request":
				control.cancel(by);
				return {};
			case "renew control":
				control.renew(by);
				return {};
			case "keep control":
				return { kept: control.keep(by, revision) };
			case "release control":
				return { released: control.release(by, revision) };
			case "take control":
				if (!by.mayForce) return new SensoctoError("forbidden");
				control.force(by);
				return {};
			default:
				return undefined;
		}
	}
}
