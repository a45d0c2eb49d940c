import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import type { AnnotationAudience, SensorNoteList } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { ApiError } from "../../../api/api-error.ts";
import { rest } from "../../../api/rest-client.ts";
import type { TimeRange } from "../../../charts/trend/trend-axis.svelte.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { type ViewerNote, viewerNotes } from "./viewer-notes.ts";

export type { ViewerNote };

/** Interval at which a visible tab fetches other people's notes and new phases, in ms. */
const REFRESH_MS = 30_000;

const NONE: SensorNoteList = {
	annotations: [],
	phases: [],
	may_add: false,
	may_remove: false,
	shared_in: [],
	reaches_only_owner: false,
};

interface NoteContent {
	readonly text: string;
	readonly audience: AnnotationAudience;
}

/** The notes of a view's sensors. A new note is an annotation in the lobby, the room that contains every sensor. */
export class SensorNotes {
	readonly #sensorIds: () => readonly string[];
	#lists = $state.raw<ReadonlyMap<string, SensorNoteList>>(new Map());
	#requestCount = 0;

	readonly all: readonly ViewerNote[] = $derived(viewerNotes(this.#lists));

	/** Must be called during a component's initialisation. */
	constructor(sensorIds: () => readonly string[]) {
		this.#sensorIds = sensorIds;
		// A shift of the samples also moves their notes.
		const key = $derived(
			JSON.stringify([sensorIds(), session.state === "open", changes.sensors.of(sensorIds())]),
		);
		$effect(() => {
			void key;
			untrack(() => void this.refresh());
			const timer = setInterval(() => {
				if (!document.hidden) void this.refresh();
			}, REFRESH_MS);
			return () => clearInterval(timer);
		});
	}

	mayAdd(sensorId: string): boolean {
		return this.#lists.get(sensorId)?.may_add === true;
	}

	/** Returns the names of the rooms to which the user's new shared note is limited, if any. */
	sharedIn(sensorId: string): readonly string[] {
		return this.#lists.get(sensorId)?.shared_in ?? [];
	}

	reachesOnlyOwner(sensorId: string): boolean {
		return this.#lists.get(sensorId)?.reaches_only_owner === true;
	}

	/** Returns the annotation behind a note. A phase has none. */
	annotationOf({ id, sensorId }: ViewerNote): SensorNoteList["annotations"][number] | undefined {
		return this.#lists.get(sensorId)?.annotations.find((each) => each.id === id);
	}

	async add(sensorId: string, range: TimeRange, { audience, text }: NoteContent): Promise<void> {
		const at = Math.round(range.fromMs);
		const until = Math.round(range.toMs);
		const body = {
			at,
			audience,
			type: until > at ? "highlight" : "note",
			sensor_id: sensorId,
			data: { text, follows_samples: true, ...(until > at && { until }) },
		};
		await rest.request(`/api/rooms/${LOBBY_ROOM_ID}/annotations`, { method: "POST", body });
		await this.refresh();
	}

	async edit(note: ViewerNote, body: NoteContent): Promise<void> {
		await rest.request(this.#pathOf(note), { method: "PATCH", body });
		await this.refresh();
	}

	async remove(note: ViewerNote): Promise<void> {
		const inSensor = `/api/sensors/${encodeURIComponent(note.sensorId)}/notes/${note.id}`;
		const isOfWholeRoom = this.annotationOf(note)?.sensor_id === null;
		await rest.request(isOfWholeRoom ? inSensor : this.#pathOf(note), { method: "DELETE" });
		await this.refresh();
	}

	async refresh(): Promise<void> {
		const request = ++this.#requestCount;
		const ids = [...new Set(this.#sensorIds())];
		const lists = await Promise.all(ids.map(async (id) => [id, await this.#read(id)] as const));
		if (request !== this.#requestCount) return;
		// An unchanged list must not redraw the plots.
		if (JSON.stringify(lists) !== JSON.stringify([...this.#lists])) this.#lists = new Map(lists);
	}

	async #read(sensorId: string): Promise<SensorNoteList> {
		try {
			return await rest.request(`/api/sensors/${encodeURIComponent(sensorId)}/notes`);
		} catch (error) {
			if (ApiError.from(error).status === 404) return NONE;
			// The plots already report a lost connection, and the next refresh tries again.
			return this.#lists.get(sensorId) ?? NONE;
		}
	}

	#pathOf(note: ViewerNote): string {
		return `/api/rooms/${this.annotationOf(note)?.room_id ?? LOBBY_ROOM_ID}/annotations/${note.id}`;
	}
}
