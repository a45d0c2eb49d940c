import { untrack } from "svelte";
import { tabStorage } from "../../api/browser-storage.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { BOARD_KEY, sharingNow } from "../../stores/sharing-now.svelte.ts";
import type { Bluetooth } from "../sensing/belt/bluetooth.ts";
import { UART_SERVICE } from "./bluetooth-link.ts";
import { BoardConnection, type BoardHandle } from "./board-connection.svelte.ts";
import { type BoardIdentity, freeIdentity, newSensorId, settingsOf } from "./remembered-boards.ts";
import { modelOf, type Serial } from "./web-serial.ts";

type Transport = BoardIdentity["transport"];

/** The browser's interfaces. Both are missing on an insecure origin. */
export const { bluetooth, serial } = navigator as { bluetooth?: Bluetooth; serial?: Serial };

/** Shows the browser's chooser. */
async function requestBoard(transport: Transport): Promise<{ model: string; handle: BoardHandle }> {
	if (transport === "usb") {
		const port = await serial!.requestPort();
		return { model: modelOf(port), handle: { serial: serial!, port } };
	}
	// The micro:bit and many sketches do not advertise the service, so a filter would hide them.
	const device = await bluetooth!.requestDevice({ acceptAllDevices: true, optionalServices: [UART_SERVICE] });
	return { model: device.name ?? "", handle: { device } };
}

/** Finds a board without the chooser, as far as the browser allows it. */
async function findBoard({ model, transport }: BoardIdentity): Promise<BoardHandle> {
	if (transport === "usb" && serial) return { serial };
	const permitted = (await bluetooth?.getDevices?.().catch(() => [])) ?? [];
	const candidates = permitted.filter(({ name }) => (name ?? "") === model);
	return { device: candidates.length === 1 ? candidates[0] : undefined };
}

/** The board of this tab. It streams on every page of the app, and again after a reload, until the user stops it. */
class TabBoard {
	#connection = $state.raw<BoardConnection>();
	/** Runs the changes in order, because a port must be closed before it is opened again. */
	#turn: Promise<unknown> = Promise.resolve();

	constructor() {
		$effect.root(() => {
			const userId = $derived(person.me?.id);
			$effect(() => {
				if (person.isUnknown) untrack(this.stop);
				else if (userId !== undefined) untrack(() => this.#resume());
			});
		});
	}

	get connection(): BoardConnection | undefined {
		return this.#connection;
	}

	/** Lets the user choose a board, and connects it. Call it while handling a click. Rejects with the chooser's error. */
	async choose(transport: Transport): Promise<void> {
		const { handle, model } = await requestBoard(transport);
		await this.#replace(async (previous) => {
			const isSame = previous?.identity.transport === transport && previous.identity.model === model;
			const identity = isSame ? previous.identity : await freeIdentity(transport, model);
			return new BoardConnection(identity, handle, settingsOf(identity));
		});
	}

	/** Connects the same board again. */
	readonly retry = (): void =>
		void this.#replace((old) => old && new BoardConnection(old.identity, old.handle, old.settings));

	/** Continues with a new sensor, as another sketch needs. */
	readonly useNewSensor = (): void =>
		void this.#replace(
			(old) =>
				old && new BoardConnection(old.identity, old.handle, { ...old.settings, sensorId: newSensorId() }),
		);

	readonly stop = (): void => void this.#replace(() => undefined);

	#resume(): void {
		const identity = tabStorage.getJson<BoardIdentity>(BOARD_KEY);
		if (identity === undefined || this.#connection !== undefined) return;
		void this.#replace(
			async () => new BoardConnection(identity, await findBoard(identity), settingsOf(identity)),
		);
	}

	#replace(
		next: (previous: BoardConnection | undefined) => BoardConnection | undefined | Promise<BoardConnection>,
	): Promise<void> {
		const change = async (): Promise<void> => {
			await this.#connection?.close();
			this.#connection = await next(this.#connection);
			tabStorage.setJson(BOARD_KEY, this.#connection?.identity);
			sharingNow.hasBoard = this.#connection !== undefined;
		};
		const changed = this.#turn.then(change, change);
		this.#turn = changed;
		return changed;
	}
}

export const tabBoard = new TabBoard();
