import { type RoomCourse, readRoomCourse } from "../../features/practice/room-course.ts";

/** A room waits this long for its course, in ms. Its live signals need no database, and must open without one. */
const WAIT_MS = 3_000;

/** Finds out whether a room is a group's, which opens with an overview instead of its signals. */
export class GroupCourse {
	readonly #read: () => Promise<RoomCourse>;
	#value = $state.raw<RoomCourse>();
	#isLoading = $state(true);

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
		if (this.#value !== undefined) this.#value = await this.#read().catch(() => this.#value);
	}

	async #open(): Promise<void> {
		const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, WAIT_MS));
		const course = await Promise.race([this.#read(), timeout]).catch(() => undefined);
		if (course?.plan || course?.lastMeeting) this.#value = course;
		this.#isLoading = false;
	}
}
