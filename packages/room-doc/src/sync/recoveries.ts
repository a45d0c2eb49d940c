import { digest } from "../digest.ts";
import { EpochDoc } from "../epochs/epoch-doc.ts";
import type { JsonMap } from "../values/json.ts";
import type { DocLink, LinkHost } from "./doc-link.ts";
import { Recovery } from "./recovery.ts";

/** Dependencies of {@link Recoveries}. */
export interface RecoveriesContext {
	readonly host: LinkHost;
	/** The links that synchronise the document. A link leaves this set during its recovery. */
	readonly links: Set<DocLink>;
	/** The document's actor id. */
	readonly session: string;
	/** Returns the content of a new document. */
	readonly emptyContent: () => JsonMap;
}

/** The links that are downloading a replacement of a document. */
export class Recoveries {
	readonly #context: RecoveriesContext;
	readonly #running = new Map<DocLink, Recovery>();
	#count = 0;
	/** Whether a recovery has been forced since the last heartbeat. */
	#hasForced = false;
	/** Whether a forced recovery has lost its link. */
	#isInterrupted = false;

	constructor(context: RecoveriesContext) {
		this.#context = context;
	}

	/** Attaches a link to an empty document, into which it downloads the peer's. */
	start(link: DocLink, isForced: boolean): true {
		const { emptyContent, host, links, session } = this.#context;
		// The leader may have earlier changes of this session, whose sequence numbers must not be used again.
		const actor = digest(`${session} ${++this.#count}`, 32);
		const doc = new EpochDoc(actor, emptyContent());
		if (isForced && host.doc.epoch > 0) doc.begin(host.doc.root);
		const recovery = new Recovery(doc, host, isForced);
		links.delete(link);
		this.#running.set(link, recovery);
		link.attach(recovery);
		return true;
	}

	/**
	 * Starts an interrupted forced recovery again on a new link to the leader. The leader closes a link that sends it a
	 * conflicting change, so the new one must send none.
	 */
	resume(link: DocLink): void {
		if (link.access !== "lead" || !this.#isInterrupted) return;
		this.#isInterrupted = false;
		this.start(link, true);
	}

	/**
	 * Recovers a read-only copy that has changes which neither the leader nor a connected writer has. It cannot pass them
	 * on, so it would differ forever.
	 */
	dropOrphans(): void {
		if (this.#hasForced || this.#running.size > 0) return;
		const { doc } = this.#context.host;
		const sources = [...this.#context.links].filter(({ access }) => access !== "read");
		const leader = sources.find(({ access }) => access === "lead");
		const heads = sources.flatMap(({ peerHeads }) => peerHeads);
		if (leader === undefined || leader.peerHeads.length === 0 || !doc.contains(heads)) return;
		if (doc.hashesSince([...heads, ...leader.peerSaved]).length === 0) return;
		this.#hasForced = true;
		this.start(leader, true);
	}

	/** Ends a link's recovery if its download is complete. Returns the replacement, unless none is needed. */
	finish(link: DocLink): EpochDoc | undefined {
		const recovery = this.#running.get(link);
		if (!recovery?.doc.contains(link.peerSaved)) return undefined;
		if (recovery.isNeedless) {
			this.endAll();
			return undefined;
		}
		this.#running.delete(link);
		return recovery.doc;
	}

	/** Attaches the links of all recoveries to the document again. */
	endAll(): void {
		const { host, links } = this.#context;
		for (const [link, { doc }] of [...this.#running]) {
			this.#running.delete(link);
			links.add(link);
			link.attach(host);
			doc.free();
		}
	}

	/** Discards the recovery of a closed link, if it has one. */
	discard(link: DocLink): void {
		const recovery = this.#running.get(link);
		this.#isInterrupted ||= recovery?.isForced === true;
		recovery?.doc.free();
		this.#running.delete(link);
	}

	/** Starts a new heartbeat interval. Returns the links, which need a heartbeat like the others. */
	beat(): Iterable<DocLink> {
		this.#hasForced = false;
		return this.#running.keys();
	}
}
