import { type Controller, type ControlState, isRecord, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { surfaceRefusal } from "../../../policy/surfaces.ts";
import { ControlLease } from "../control/control-lease.ts";

/** A person who acts on a shared surface. */
export interface Actor extends Controller {
	/** Whether the person may take control from the current holder immediately. */
	readonly mayForce: boolean;
}

/** Dependencies of a {@link Surface}. */
export interface SurfaceContext {
	readonly clock: Clock;
	/** Broadcasts an update to the room. */
	broadcast(update: object): void;
	/** Schedules the surface's state to be stored. */
	save(): void;
	/** Releases a URL that is no longer used. If it refers to a file of this room, the file is released. */
	drop(address: string): void;
	/** Generates a unique id. */
	id(): string;
}

/** A request to a surface: the action and its arguments. */
export type Request = Readonly<Record<string, unknown>>;

/** A reply, or undefined if the request is not recognised. */
export type Answer = object | SensoctoError | undefined;

/**
 * State that everyone in a room shares and one person at a time controls.
 *
 * A request `{do: "…"}` concerns either control or the surface. A request that changes playback requires that the
 * caller has control or that control is free.
 */
export abstract class Surface {
	readonly context: SurfaceContext;
	readonly control: ControlLease;

	constructor(context: SurfaceContext) {
		this.context = context;
		this.control = new ControlLease({
			clock: context.clock,
			changed: () => context.broadcast({ control: this.control.state }),
		});
	}

	/** Returns a full snapshot for a joining client. */
	abstract snapshot(): object;

	/** Returns the state to persist for the next instance. */
	abstract savedState(): object;

	/** Handles a request from the current controller. */
	protected abstract act(what: string, request: Request): Answer;

	/** Handles a request that any member may make without having control. */
	protected actWithoutControl?(what: string, request: Request): Answer;

	/** Called before a room stops that has been empty since the server time `leftAt`, unless other servers share it. */
	abandon?(leftAt: number): void;

	/** @param isOn Whether the room's settings enable the surface. */
	receive(payload: unknown, by: Actor, isOn = true): Answer {
		const { holder } = this.control.state;
		const surface = { isOn, controllerId: holder?.id ?? null };
		if (surfaceRefusal(surface, by.id, false) !== undefined) return new SensoctoError("forbidden");
		if (!isRecord(payload) || typeof payload.do !== "string") return undefined;
		const known = this.#controlled(payload.do, payload, by) ?? this.actWithoutControl?.(payload.do, payload);
		if (known !== undefined) return known;
		if (surfaceRefusal(surface, by.id, true) !== undefined)
			return new SensoctoError("not_in_control", { holder: holder?.name });
		// The first person to act gets control.
		this.control.request(by);
		return this.act(payload.do, payload);
	}

	/** Returns the state that is stored only when the room moves to another node. */
	liveState(): object {
		return { control: this.control.state };
	}

	/** Continues from a {@link liveState}. */
	resume(state: object): void {
		this.control.resume((state as { control: ControlState }).control);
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
