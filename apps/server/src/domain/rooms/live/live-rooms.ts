import { type PacerRequest, SensoctoError, type SharedPacer } from "@sensocto/protocol";
import type { Ref, Scope, Supervisor, Worker } from "@sensocto/supervision";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import type { Room } from "../room.ts";
import type { RoomStore } from "../room-store.ts";
import { RoomHandle } from "./room-handle.ts";
import type { RoomCall } from "./room-messages.ts";
import { RoomServer, type RoomServerContext } from "./room-server.ts";

/** Dependencies of {@link LiveRooms}. */
export interface LiveRoomsContext extends RoomServerContext {
	readonly store: Pick<RoomStore, "get" | "onChange">;
	/** Runs one server per live room. */
	readonly supervisor: Ref<Supervisor>;
}

/**
 * Provides access to live rooms. A room's server starts when the first client joins, and stops itself some time after
 * the last one leaves. Only `Owners` and the supervisor track which rooms are live, so a crash of this worker loses
 * nothing.
 */
export class LiveRooms implements Worker {
	readonly #context: LiveRoomsContext;

	constructor(context: LiveRoomsContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		scope.defer(this.#context.owners.provide("room", (id) => this.#start(this.#context.store.get(id))));
		scope.defer(
			this.#context.store.onChange((room, event) => {
				if ("personId" in event) this.#notify(room, { kind: "role changed", personId: event.personId });
				if (event.kind === "closed") this.#notify(room, { kind: "close" });
			}),
		);
	}

	/** Returns one client's handle to a room, and starts the room's server if necessary. */
	async open(room: Room): Promise<RoomHandle> {
		const { bus, clock, owners } = this.#context;
		await owners.ensure(room.topic);
		return new RoomHandle({ bus, owners, topic: room.topic, page: uuidV7(clock.now()) });
	}

	/**
	 * Starts, changes or stops a room's pacer, on any node and even if the room is empty. The caller must check
	 * permission.
	 * @throws SensoctoError `validation_failed` or `unavailable`
	 */
	async pace(room: Room, request: PacerRequest): Promise<void> {
		await this.#call(room, { kind: "pace", request });
	}

	/** Returns the state of a room's pacer. @throws SensoctoError `unavailable` */
	async pacer(room: Room): Promise<SharedPacer> {
		return (await this.#call(room, { kind: "pacer" })) as SharedPacer;
	}

	async #call(room: Room, call: RoomCall): Promise<unknown> {
		const { owners } = this.#context;
		await owners.ensure(room.topic);
		const answer = await owners.call(room.topic, call);
		if (answer === undefined) throw new SensoctoError("unavailable");
		if (answer instanceof SensoctoError) throw answer;
		return answer;
	}

	async #start(room: Room): Promise<void> {
		await this.#context.supervisor.get().startChild({
			id: room.id,
			// After a crash, the first client that rejoins starts a new server.
			restart: "temporary",
			create: () => new RoomServer(room, this.#context),
		});
	}

	#notify(room: Room, call: RoomCall): void {
		// The call fails if the room is not live, in which case there are no clients to notify.
		this.#context.owners.call(room.topic, call).catch(() => {});
	}
}
