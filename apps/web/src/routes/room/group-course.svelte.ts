import { type RoomCourse, readRoomCourse } from "../../features/practice/room-course.ts";

/** After this many ms, a room shows its live signals until its course arrives. They must open without a database. */
const WAIT_MS = 3_000;

/** Finds out whether a room is a group's, which opens with an overview instead of its signals. */
export class GroupCourse {
	readonly #read: () => Promise<RoomCourse>;
	#value = $state.raw<RoomCourse>();
	#isLoading = $state(true);
	/** Whether the first response had neither a plan nor a meeting. */
	#isPlainRoom = false;
	#requested = 0;
	#received = 0;

	constructor(roomId: string, userId: string | undefined) {
		this.#read = () => readRoomCourse(roomId, userId);
		void this.#open();
	}

	get isLoading(): boolean {
		return this.#isLoading;
	}

	/** Undefined if the room had neither a plan nor a meeting when it was opened. The view must not change by itself. */
	get value(): RoomCourse | undefined {
		return this.#value;
	}

	/** Reads a group's course again. After a failure, the last one stays. */
	async refresh(): Promise<void> {
		if (this.#isPlainRoom) return;
		const request = ++this.#requested;
		const course = await this.#read().catch(() => undefined);
		if (course === undefined || request < this.#received) return;
		this.#received = request;
		if (this.#value || course.plan || course.lastMeeting) this.#value = course;
		this.#isPlainRoom = this.#value === undefined;
	}

	async #open(): Promise<void> {
		await Promise.race([this.refresh(), new Promise((resolve) => setTimeout(resolve, WAIT_MS))]);
		this.#isLoading = false;
	}
}
