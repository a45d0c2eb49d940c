import { backoffMs, CONTROL_LIMITS, type CommandValue, type SignalId } from "@sensocto/protocol";
import { ApiError } from "../../../api/api-error.ts";
import { type Command, controlApi } from "../../../api/control-api.ts";
import { sendNewest } from "./send-newest.ts";

/** Only the first request waits at the server, and briefly, because a browser has only six connections to it. */
const FIRST_WAIT_S = 2;
const POLL = { firstMs: 250, maxMs: 2_000 };

/** Time for which a confirmation is shown, in ms. The live stream delivers the confirming sample within it. */
const CONFIRMED_MS = 2_000;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Sends the commands of one control, and follows the last one to its end. Create it during component initialisation. */
export class Commander {
	readonly #signal: SignalId;
	readonly #sendNewest = sendNewest(
		(value: CommandValue) => this.#post(value),
		1_000 / CONTROL_LIMITS.commandsPerSecond,
	);
	/** The newest value that the server has not accepted yet. */
	#unsent = $state.raw<{ readonly value: CommandValue }>();
	#last = $state.raw<Command>();
	#isFollowing = false;
	#isClosed = false;

	constructor(signal: SignalId) {
		this.#signal = signal;
		$effect(() => () => {
			this.#isClosed = true;
		});
		$effect(() => {
			if (this.#last?.state !== "confirmed") return;
			const timer = setTimeout(() => (this.#last = undefined), CONFIRMED_MS);
			return () => clearTimeout(timer);
		});
	}

	/** The last command, unless it was confirmed a while ago. */
	get command(): Pick<Command, "state" | "value" | "reason"> | undefined {
		return this.#unsent ? { ...this.#unsent, state: "waiting" } : this.#last;
	}

	/** Resolves once the server has accepted this value or a newer one. */
	async send(value: CommandValue): Promise<void> {
		const unsent = { value };
		this.#unsent = unsent;
		try {
			await this.#sendNewest(value);
		} finally {
			if (this.#unsent === unsent) this.#unsent = undefined;
		}
	}

	async #post(value: CommandValue): Promise<void> {
		this.#last = await controlApi.send(this.#signal, value);
		if (!this.#isFollowing) void this.#follow();
	}

	async #follow(): Promise<void> {
		this.#isFollowing = true;
		for (let round = 0; this.#last?.state === "waiting" && !this.#isClosed;) {
			const command = this.#last;
			const now = await this.#read(command, round === 0 ? FIRST_WAIT_S : 0);
			if (this.#last === command && now?.state === "waiting") await this.#pause(command, round);
			if (this.#last !== command) round = 0;
			else if (now?.state === "waiting") round++;
			else this.#last = now;
		}
		this.#isFollowing = false;
	}

	/** Waits between two requests, unless a newer command is sent. */
	async #pause(command: Command, round: number): Promise<void> {
		for (let ms = backoffMs(POLL, round); ms > 0 && this.#last === command; ms -= POLL.firstMs)
			await sleep(POLL.firstMs);
	}

	/** Returns undefined if the server no longer shows the command. It survives an outage, so any other failure changes nothing. */
	#read(command: Command, waitS: number): Promise<Command | undefined> {
		return controlApi
			.command(this.#signal, command.id, waitS)
			.catch((error) => ([401, 403, 404].includes(ApiError.from(error).status) ? undefined : command));
	}
}
