import { accountApi, type GuestDevice, type SessionEntry } from "../../api/account-api.ts";

/** The places where the user is signed in: the sessions of an account, or the devices of a guest. */
export class SignIns {
	readonly #isGuest: boolean;
	#all = $state.raw<readonly (GuestDevice | SessionEntry)[]>([]);

	constructor(isGuest: boolean) {
		this.#isGuest = isGuest;
	}

	/** This device comes first. Empty until {@link refresh} has succeeded. */
	get all(): readonly (GuestDevice | SessionEntry)[] {
		return this.#all;
	}

	async refresh(): Promise<void> {
		const all = await (this.#isGuest ? accountApi.guestDevices() : accountApi.sessions());
		this.#all = all.toSorted((a, b) => Number(b.current) - Number(a.current));
	}

	async end(id: string): Promise<void> {
		await (this.#isGuest ? accountApi.endGuestDevice(id) : accountApi.endSession(id));
		await this.refresh();
	}

	async endOthers(): Promise<void> {
		if (this.#isGuest) {
			for (const { current, id } of await accountApi.guestDevices())
				if (!current) await accountApi.endGuestDevice(id);
		} else await accountApi.endOthers();
		await this.refresh();
	}
}
