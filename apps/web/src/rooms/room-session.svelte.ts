import type { Channel } from "@sensocto/client";
import {
	LOBBY_ROOM_ID,
	type PresenceUpdate,
	type PresentPerson,
	type RoomView,
	roomTopic,
	SensoctoError,
	type SensorSummary,
	type SharedCursor,
} from "@sensocto/protocol";
import { untrack } from "svelte";
import { SvelteMap, SvelteSet } from "svelte/reactivity";
import { colorsKey, personColors } from "../lenses/people/sensor-colors.ts";
import { directory } from "../stores/directory.svelte.ts";
import { lastKnown } from "../stores/last-known.ts";
import { session } from "../stores/session.svelte.ts";
import { RoomAnnotations } from "./marks/room-annotations.svelte.ts";

interface RoomState {
	readonly room: RoomView;
	readonly sensors: readonly { readonly sensor_id: string }[];
}

/** The server may take this long to let the page in, in ms; then the page goes on without it. */
const PATIENCE_MS = 2_000;

/** Why a room is not shown any more. */
export type RoomEnd = "closed" | "refused";

/** A room as this page is in it: what is in it, who is there, what is shared. */
export class RoomSession {
	readonly people = new SvelteMap<string, PresentPerson>();
	/** Sensors that were brought in; the lobby has every one anyway. */
	readonly sensorIds = new SvelteSet<string>();
	readonly isLobby: boolean;
	readonly annotations: RoomAnnotations;
	#room = $state.raw<RoomView | undefined>(undefined);
	#end = $state.raw<RoomEnd | undefined>(undefined);
	#surfaces = $state.raw<Readonly<Record<string, object>>>({});
	#kindsRevision = $state(0);
	#joins = $state(0);
	/** Where this page looks: a view or another part of the room; null for all signals. */
	#panel: string | null = null;
	readonly #channel: Channel;
	readonly #colorsKey = $derived(`${[...this.people.keys()]}\n${colorsKey(this.sensors)}`);
	readonly #colors = $derived.by(() => {
		this.#colorsKey;
		return untrack(() => personColors([...this.people.keys()], this.sensors));
	});

	constructor(roomId: string) {
		this.isLobby = roomId === LOBBY_ROOM_ID;
		this.#channel = session.socket.channel(roomTopic(roomId), { live: true });
		this.annotations = new RoomAnnotations(roomId, this.#channel, () => this.mayWrite);
		const on = <T>(event: string, take: (payload: T) => void) =>
			this.#channel.on(event, (payload) => take(payload as T));
		on<RoomState>("room_state", ({ room, sensors }) => {
			this.#room = room;
			// Who was sent away may have been let in again.
			this.#end = undefined;
			lastKnown.keep(roomTopic(roomId), room);
			this.sensorIds.clear();
			for (const { sensor_id } of sensors) this.sensorIds.add(sensor_id);
			this.#kindsRevision++;
			this.#joins++;
			// A new connection knows nothing of it.
			if (this.#panel !== null) this.look({ panel: this.#panel });
		});
		on("sensor_types_changed", () => {
			this.#kindsRevision++;
		});
		on<RoomView>("room_updated", (room) => {
			this.#room = room;
		});
		on<{ sensor: { sensor_id: string } }>("sensor_added", ({ sensor }) =>
			this.sensorIds.add(sensor.sensor_id),
		);
		on<{ sensor_id: string }>("sensor_removed", ({ sensor_id }) => this.sensorIds.delete(sensor_id));
		on<PresenceUpdate>("people", (update) => this.#takePeople(update));
		on("access_ended", () => {
			this.#end = "refused";
		});
		on("room_closed", () => {
			this.#end = "closed";
		});
		for (const surface of ["media", "object3d"])
			on<object>(surface, (update) => {
				this.#surfaces = { ...this.#surfaces, [surface]: { ...this.#surfaces[surface], ...update } };
			});
		// Who was sent away is refused when the page comes in again; a refused message leaves it there.
		this.#channel.onRefused(() => {
			if (this.#channel.state !== "joined") this.#end ??= "refused";
		});
	}

	/** Undefined until the server has told it. */
	get room(): RoomView | undefined {
		return this.#room;
	}

	/** How often this page has come in: once more after each lost connection. */
	get joins(): number {
		return this.#joins;
	}

	/** Rises with whatever may have changed how the room shows kinds of sensors; 0 until the page is in. */
	get kindsRevision(): number {
		return this.#kindsRevision;
	}

	/** Whether this page's person decides about the room. */
	get mayChange(): boolean {
		return this.#room?.my_role === "owner" || this.#room?.my_role === "admin";
	}

	/** Whether this page's person shares signals here: who looks on does not. */
	get takesPart(): boolean {
		return this.mayChange || this.#room?.my_role === "member";
	}

	/** Whether this page's person marks and steers here: that would reach other servers, which may let this one only look on. */
	get mayWrite(): boolean {
		return this.takesPart && this.#room?.led_elsewhere !== "read";
	}

	/** The sensors in it that this page sees, sorted by name in the lobby and else as they came. */
	get sensors(): SensorSummary[] {
		return this.isLobby ? directory.sensors : [...this.sensorIds].flatMap((id) => directory.get(id) ?? []);
	}

	get end(): RoomEnd | undefined {
		return this.#end;
	}

	/** Colour token of somebody, which is that of their signals too; a neutral one for who is not here. */
	colorOf(personId: string): string {
		return this.#colors.get(personId) ?? "--text-1";
	}

	/** What the server last told of something that is shared. */
	surface<T extends object>(name: string): T | undefined {
		return this.#surfaces[name] as T | undefined;
	}

	/** Comes in; the answer goes out again. */
	open(): () => void {
		this.#channel.join().catch((error: unknown) => {
			// While the connection is lost the banner says so, and the channel goes on trying.
			if (error instanceof SensoctoError && error.code !== "timeout") this.#end ??= "refused";
		});
		const closeAnnotations = this.annotations.open();
		const patience = setTimeout(() => this.#goOnAlone(), PATIENCE_MS);
		return () => {
			clearTimeout(patience);
			closeAnnotations();
			void this.#channel.leave();
		};
	}

	/** Asks something of what is shared, or says where this page looks. */
	ask(event: string, payload: object): Promise<unknown> {
		return this.#channel.push(event, payload);
	}

	/** Says where this page looks; nobody waits for an answer. */
	look(look: { panel?: string | null; cursor?: SharedCursor | null }): void {
		if (look.panel !== undefined) this.#panel = look.panel;
		this.#channel.send("look", look);
	}

	/** Shows the room as this tab knew it before it was loaded again. */
	#goOnAlone(): void {
		if (this.#room !== undefined || this.#end !== undefined) return;
		this.#room = lastKnown.read<RoomView>(this.#channel.topic);
		if (this.#room !== undefined) void this.annotations.read();
	}

	#takePeople({ full, gone, people }: PresenceUpdate): void {
		if (full === true) this.people.clear();
		for (const id of gone) this.people.delete(id);
		for (const person of people) this.people.set(person.id, person);
	}
}
