/** A number stored in this browser, such as a column width. */
export class StoredNumber {
	readonly #key: string;
	#value = $state(0);

	constructor(name: string, fallback: number) {
		this.#key = `sensocto.${name}`;
		this.#value = read(this.#key) ?? fallback;
	}

	get value(): number {
		return this.#value;
	}

	set value(value: number) {
		this.#value = value;
		try {
			localStorage.setItem(this.#key, String(value));
		} catch {
			// Storage is full or blocked; the value lasts until the tab is reloaded.
		}
	}
}

function read(key: string): number | undefined {
	try {
		const number = Number(localStorage.getItem(key) ?? Number.NaN);
		return Number.isFinite(number) ? number : undefined;
	} catch {
		return undefined;
	}
}
