import { type RoomAudience, SensoctoError } from "@sensocto/protocol";
import type { GuidedSession } from "@sensocto/protocol/schemas";
import { systemClock } from "../client-clock.ts";
import type { SensorIdentity } from "../sensor-identity.ts";
import { RestServer } from "./rest-server.ts";
import { type JoinedRoom, SensorSharing } from "./sensor-sharing.ts";

/** Time between two requests from a waiting room, in ms. */
const ADMISSION_POLL_MS = 3_000;

/** A guided session or a practice in which the user took part. */
export interface AttendedSession {
	readonly id: string;
	readonly name: string;
	readonly roomId: string;
	readonly start: Date;
	/** Null while the session is running. */
	readonly end: Date | null;
}

/** Options for {@link SensoctoApi.joinRoom}. */
export interface JoinOptions {
	/** Called after each request that finds the user in the waiting room. */
	onWaiting?: () => void;
	/** Ends the wait, within 3 s. */
	signal?: AbortSignal;
}

/**
 * Sends the requests of a participant in a room's sessions. A web page can send them only to its own origin.
 *
 * A rejected request throws a {@link SensoctoError}.
 *
 * @example
 * ```ts
 * const api = await new SensoctoApi("http://127.0.0.1:4000").signInAsGuest("Ada", roomCode);
 * const room = await api.joinRoom(roomCode);
 * const stream = await api.sharing(identity, room).start(socket);
 * stream.record("heartrate", 62, Date.now());
 * ```
 */
export class SensoctoApi {
	readonly #server: RestServer;

	/**
	 * @param url URL of the server, e.g. `http://127.0.0.1:4000`.
	 * @param token an access token, or the {@link token} of an earlier sign-in.
	 * @throws SensoctoError `invalid_url`
	 */
	constructor(url: string, token?: string) {
		this.#server = new RestServer(url, token);
	}

	/** The credential. Store that of a guest, so that they stay the same person. */
	get token(): string | undefined {
		return this.#server.token;
	}

	/** Creates a guest, and returns an API for it. Some servers admit only guests who have a room code. */
	async signInAsGuest(name: string, roomCode?: string): Promise<SensoctoApi> {
		const body = { name, code: roomCode };
		const { token } = await this.#server.send<{ token: string }>("POST", "api/auth/guest", body);
		return new SensoctoApi(this.#server.url, token);
	}

	/** Asks the server to keep this guest for months. Otherwise a guest expires after two hours without activity. */
	async rememberGuest(): Promise<void> {
		await this.#server.send("POST", "api/me/remember", {});
	}

	/** Joins a room with its code. If the room has a waiting room, waits until a host decides. */
	async joinRoom(code: string, { onWaiting, signal }: JoinOptions = {}): Promise<JoinedRoom> {
		for (;;) {
			try {
				return await this.#join(code, signal);
			} catch (error) {
				if (!(error instanceof SensoctoError) || error.code !== "waiting_for_host") throw error;
			}
			onWaiting?.();
			await new Promise<void>((resolve) => systemClock.setTimeout(resolve, ADMISSION_POLL_MS));
		}
	}

	/**
	 * Returns the controls for sharing a sensor with a room. Nothing is shared until you call `start`.
	 *
	 * @throws RangeError if the sensor's ID and {@link JoinedRoom.sensorSuffix} together exceed 255 bytes.
	 */
	sharing(identity: SensorIdentity, room: JoinedRoom): SensorSharing {
		return new SensorSharing(this.#server, identity, room);
	}

	/** Returns the sessions that the user took part in, newest first. */
	async sessions(): Promise<AttendedSession[]> {
		const { sessions } = await this.#server.send<{ sessions: GuidedSession[] }>("GET", "api/sessions");
		return sessions.map(({ from, id, name, room_id, to }) => ({
			id,
			name,
			roomId: room_id,
			start: new Date(from),
			end: to === null ? null : new Date(to),
		}));
	}

	/**
	 * Returns the URL of the user's report. Open it immediately: it signs a browser in once, within a minute.
	 *
	 * An access token cannot sign a browser in, so its user gets the report's plain URL.
	 */
	async reportUrl(sessionId: string): Promise<string> {
		const { token, url } = this.#server;
		const page = `reports/${encodeURIComponent(sessionId)}`;
		if (!token || token.startsWith("sns_")) return url + page;
		const { code } = await this.#server.send<{ code: string }>("POST", "api/auth/code", { minutes: 1 });
		return `${url}lvn-auth?${new URLSearchParams({ token: code, return: `/${page}` })}`;
	}

	async #join(code: string, signal: AbortSignal | undefined): Promise<JoinedRoom> {
		type Joined = { room: RoomAudience & { id: string; name: string } };
		const { room } = await this.#server.send<Joined>("POST", "api/rooms/join", { code }, signal);
		const { guest_retention, history_audience, id, is_public, live_audience, name } = room;
		const audience = { is_public, live_audience, history_audience, guest_retention };
		return { id, name, audience, sensorSuffix: await this.#sensorSuffix(id, signal) };
	}

	async #sensorSuffix(roomId: string, signal: AbortSignal | undefined): Promise<string> {
		const { user } = await this.#server.send<{ user: { id: string } }>("GET", "api/me", undefined, signal);
		// All users of an app choose the same ID, and an admin would feed the sensor of its first user.
		return `-${roomId.slice(-12)}-${user.id.slice(-12)}`;
	}
}
