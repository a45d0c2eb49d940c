import { backoffMs } from "@sensocto/protocol";
import { untrack } from "svelte";
import { deviceStorage } from "../../api/browser-storage.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { randomId } from "../../stores/random-id.ts";
import { session } from "../../stores/session.svelte.ts";
import { IndexedStore } from "./indexed-store.ts";
import { outboxApi } from "./outbox-api.ts";
import { PracticeOutbox } from "./practice-outbox.ts";
import { FallbackStore } from "./practice-store.ts";
import type { SampleChunk, StoredPractice } from "./stored-practice.ts";
import type { Contact } from "./true-start.ts";

const CONTACT_KEY = "sensocto:last-contact";

/** Delay before a delivery is repeated. A reconnect repeats it immediately. */
const RETRY = { firstMs: 2_000, maxMs: 60_000 };

const pageId = randomId();

/** The current user's practice on this device. It is sent whenever the server can be reached. */
class Outbox {
	readonly #durable = new IndexedStore();
	readonly #store = new FallbackStore(this.#durable);
	readonly core = new PracticeOutbox({
		store: this.#store,
		readClocks: () => ({ pageId, monotonicMs: performance.now(), wallMs: Date.now() }),
		contact: {
			get: () => deviceStorage.getJson<Contact>(CONTACT_KEY),
			set: (contact) => deviceStorage.setJson(CONTACT_KEY, contact),
		},
		server: outboxApi,
	});
	/** Notifies the other tabs that the store has changed. */
	readonly #tabs = new BroadcastChannel("sensocto:practice");
	readonly #personId = $derived(person.me?.id);
	/** Changes when a guest has moved to the account, which may happen on another device. */
	readonly #guestCount = $derived(person.me?.guest_ids?.length);
	#all = $state.raw<readonly StoredPractice[]>();
	#arrivals = $state(0);
	#isSending = $state(false);
	/** Whether a delivery was requested during another one. */
	#isRequested = false;
	/** The refused practice that this page has sent again. */
	readonly #retried = new Set<string>();
	#failures = 0;
	#hasAskedToPersist = false;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor() {
		this.#tabs.onmessage = () => void this.#read();
		$effect.root(() => {
			$effect(() => {
				this.#personId;
				this.#guestCount;
				untrack(() => void this.#read());
			});
			$effect(() => {
				this.#guestCount;
				if (this.#personId !== undefined && session.state === "open") untrack(() => void this.send());
			});
		});
	}

	/** Oldest first. Undefined until the store has been read. */
	get all(): readonly StoredPractice[] | undefined {
		return this.#all;
	}

	/** The practice that the server does not have yet. */
	get unsent(): readonly StoredPractice[] {
		return this.#all?.filter(({ state }) => state.kind !== "arrived") ?? [];
	}

	/** Increases when a practice has arrived, so that pages can reload their results. */
	get arrivals(): number {
		return this.#arrivals;
	}

	get isSending(): boolean {
		return this.#isSending;
	}

	hasSpace(): Promise<boolean> {
		return this.#durable.hasSpace();
	}

	/** Whether a practice is lost if this page closes. */
	isVolatile(id: string): boolean {
		return this.#store.isVolatile(id);
	}

	samples(id: string): Promise<SampleChunk[]> {
		return this.#store.samples(id);
	}

	/** Shows the state of the store in all tabs. */
	async changed(): Promise<void> {
		this.#tabs.postMessage(null);
		await this.#read();
	}

	/** Sends what is waiting, and repeats that until the server has responded. */
	async send(): Promise<void> {
		const personId = this.#personId;
		if (personId === undefined) return;
		this.#isRequested = this.#isSending;
		if (this.#isSending) return;
		this.#isSending = true;
		clearTimeout(this.#timer);
		const isDue = (id: string): boolean => !this.#retried.has(id);
		const delivery = this.#adoptFromGuests().then(() => this.core.deliver(personId, isDue));
		const isDone = await delivery.then(
			() => true,
			() => false,
		);
		await this.changed();
		if (isDone) for (const { id, state } of this.unsent) if (state.kind === "refused") this.#retried.add(id);
		this.#isSending = false;
		this.#failures = isDone ? 0 : this.#failures + 1;
		// A running practice may be abandoned, and is then sent too.
		const isPending = isDone ? this.unsent.some(({ state }) => state.kind === "running") : this.#all?.length;
		const delayMs = isDone ? RETRY.maxMs : backoffMs(RETRY, this.#failures - 1);
		if (this.#isRequested) return this.send();
		if (isPending) this.#timer = setTimeout(() => void this.send(), delayMs);
		if (this.unsent.some(({ state }) => state.kind !== "running")) this.#askToPersist();
	}

	/** Sends a refused practice again. */
	retry(id: string): Promise<void> {
		this.#retried.delete(id);
		return this.send();
	}

	async setFeelingAfter(id: string, after: number): Promise<void> {
		await this.core.setFeelingAfter(id, after);
		await this.changed();
		await this.send();
	}

	async discard(id: string): Promise<void> {
		await this.#store.remove(id);
		await this.changed();
	}

	/** Removes all practice of a person. */
	async clear(personId: string): Promise<void> {
		for (const { id } of await this.core.list(personId)) await this.discard(id);
	}

	/** Asks the browser not to evict the waiting practice. Firefox shows a prompt, so a page asks only once. */
	#askToPersist(): void {
		if (this.#hasAskedToPersist) return;
		this.#hasAskedToPersist = true;
		// Pages without HTTPS lack this API. A refusal changes nothing.
		navigator.storage?.persist?.().catch(() => {});
	}

	async #adoptFromGuests(): Promise<void> {
		const { me } = person;
		if (me?.guest_ids !== undefined) await this.core.transfer(me.guest_ids, me.id);
	}

	async #read(): Promise<void> {
		const personId = this.#personId;
		if (personId === undefined) return;
		await this.#adoptFromGuests();
		const all = await this.core.list(personId);
		if (personId !== this.#personId) return;
		const hasArrived = (id: string): boolean =>
			all.some((each) => each.id === id && each.state.kind === "arrived");
		if (this.unsent.some(({ id }) => hasArrived(id))) this.#arrivals++;
		this.#all = all;
	}
}

export const outbox = new Outbox();
