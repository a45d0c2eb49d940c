import { DAY_MS, isPartOfOutage, MESSAGES_PER_OUTAGE, MINUTE_MS } from "@sensocto/protocol";
import type { Clock, Scope } from "@sensocto/supervision";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import { DeliveryQueue, type Entry } from "../../infrastructure/outbound/delivery-queue.ts";
import type { MessageStore } from "../../infrastructure/outbound/message-files.ts";
import type { Channel } from "./alarm-channels.ts";
import type { AlarmSender } from "./alarm-sender.ts";
import type { Notice } from "./notice-pacer.ts";
import {
	type Audience,
	channelOf,
	endDueAt,
	hasNews,
	isSingle,
	type Outage,
	type OutageAlarm,
	type OutageSummary,
	summaryDueAt,
} from "./outage.ts";
import { isSilenced } from "./quiet-hours.ts";
import type { ThresholdListener, Thresholds } from "./thresholds.ts";

/** The start of the names of this queue's lanes. */
export const OUTAGE_LANES = "outage ";

/** The calls between nodes, and their time limit in ms. */
const OFFER = "alarms.outage.offer";
const HAND_OVER = "alarms.outage.adopt";
const CALL_MS = 2_000;

/** The start or the end of an alarm, which is offered to the outages of a node. */
interface Offer extends Audience {
	readonly is: Notice["is"];
	readonly alarm: Omit<OutageAlarm, "joinedAt" | "isFirst" | "isReported" | "isEndHeld">;
	readonly mayOpen: boolean;
}

/** Whether a summary will report an offer, or the caller must send it, or the node has no outage for it. */
type Verdict = "held" | "send" | "unknown";

/** Dependencies of {@link OutageMails}. */
export interface OutageMailsContext {
	readonly thresholds: Thresholds;
	readonly sender: AlarmSender;
	readonly store: MessageStore;
	readonly peers: Pick<Peers, "call" | "id" | "linked" | "on">;
	readonly onFailure: (thresholdId: string, by: Channel, error: Error, willRetry: boolean) => void;
}

/**
 * Combines the emails, or the messages to one chat, about the alarms of one outage.
 *
 * An outage is an entry in one node's queue, so it survives a restart or a drain. While that node is unreachable, the
 * others open another outage: a fault can add emails, but loses none.
 */
export class OutageMails {
	readonly #context: OutageMailsContext;
	readonly #scope: Scope;
	readonly #clock: Clock;
	readonly #queue: DeliveryQueue<Outage | OutageSummary>;
	#isClosed = false;

	constructor(scope: Scope, context: OutageMailsContext) {
		this.#context = context;
		this.#scope = scope;
		this.#clock = scope.clock;
		this.#queue = new DeliveryQueue(scope, {
			store: context.store,
			deliver: async (message) =>
				message.kind === "outage" ? this.#advance(message) : context.sender.sendSummary(message),
			onFailure: (message, error, willRetry) => {
				for (const { thresholdId } of message.alarms)
					context.onFailure(thresholdId, channelOf(message), error, willRetry);
			},
		});
	}

	/** The summaries that are due, but not delivered yet. */
	get undelivered(): Entry<unknown>[] {
		return this.#queue.entries.filter(({ message }) => message.kind === "summary");
	}

	/** Resumes the stored outages. Their alarms may have ended in the meantime. */
	async open(): Promise<void> {
		const { peers, thresholds } = this.#context;
		await this.#queue.open();
		for (const { lane, message } of this.#queue.entries)
			if (message.kind === "outage") this.#queue.retry(lane);
		const adopt = (entry: Entry<Outage | OutageSummary>) => this.#queue.adopt({ ...entry, notBefore: 0 });
		this.#scope.defer(peers.on(HAND_OVER, adopt));
		this.#scope.defer(peers.on(OFFER, (offer: Offer) => this.#take(offer)));
		this.#scope.defer(thresholds.listeners.add(this.#scope.bind(this.#follow)));
	}

	/** Stops, and offers the outages to the other nodes with `handOver`. */
	close(handOver: (call: string, entry: Entry<unknown>) => Promise<boolean>): Promise<void> {
		this.#isClosed = true;
		return this.#queue.close((entry) => handOver(HAND_OVER, entry));
	}

	/** Leaves an email or a message to `chat` to the outage of its alarm, on any node. Returns false if the caller must send it. */
	async hold({ is, threshold }: Notice, chat?: string): Promise<boolean> {
		if (threshold.alarm?.silentSince === undefined) return false;
		const { peers } = this.#context;
		const { at, cause, endedAt, reason, silentSince } = threshold.alarm;
		const alarm = { thresholdId: threshold.id, at, cause, endedAt, silentSince, ...(reason && { reason }) };
		// All nodes use the same order, so that simultaneous alarms open only one outage.
		const nodes = new Set([peers.id, ...peers.linked].sort());
		for (const mayOpen of is === "raised" ? [false, true] : [false]) {
			const offer = { owner: threshold.owner, chat, is, alarm, mayOpen };
			for (const node of nodes) {
				const reply =
					node === peers.id ? this.#take(offer) : peers.call<Verdict>(node, OFFER, offer, CALL_MS);
				const verdict = await reply.catch(() => null);
				if (verdict === null) nodes.delete(node);
				else if (verdict !== "unknown") return verdict === "held";
			}
		}
		return false;
	}

	readonly #follow: ThresholdListener = (threshold, _, before) => {
		if (before !== undefined && before.notified?.at === threshold.notified?.at) return;
		for (const { lane } of this.#outagesOf(threshold.owner)) this.#queue.retry(lane);
	};

	/** Returns a person's outages on this node, newest first. */
	#outagesOf(owner: string): Entry<Outage>[] {
		return this.#queue.entries
			.filter(
				(entry): entry is Entry<Outage> => entry.message.kind === "outage" && entry.message.owner === owner,
			)
			.filter(({ message }) => message.alarms.length > 0)
			.sort((a, b) => b.message.firstAlarmAt - a.message.firstAlarmAt || b.createdAt - a.createdAt);
	}

	/** An offer can be repeated, and then gets the same verdict. */
	async #take({ alarm, chat, is, mayOpen, owner }: Offer): Promise<Verdict> {
		if (this.#isClosed) return "unknown";
		const entries = this.#outagesOf(owner).filter(({ message }) => message.chat === chat);
		for (const entry of entries) {
			const known = entry.message.alarms.find(
				({ at, thresholdId }) => at === alarm.at && thresholdId === alarm.thresholdId,
			);
			if (known === undefined) continue;
			if (is === "raised") return known.isFirst ? "send" : "held";
			if (isSingle(entry.message)) return "send";
			known.endedAt ??= alarm.endedAt;
			known.isEndHeld = true;
			return this.#store(entry);
		}
		if (is !== "raised") return "unknown";

		const entry = entries.find(({ message }) => isPartOfOutage(alarm, message.firstAlarmAt));
		const isFirst = entry === undefined;
		const joined = { ...alarm, joinedAt: this.#clock.now(), isFirst, isReported: isFirst, isEndHeld: false };
		if (entry !== undefined) {
			entry.message.alarms.push(joined);
			return this.#store(entry);
		}
		if (!mayOpen) return "unknown";
		const outage: Outage = { kind: "outage", owner, chat, firstAlarmAt: alarm.at, sent: 1, alarms: [joined] };
		this.#queue.add(laneOf(outage), outage);
		return "send";
	}

	/** Waits for the disk, because the caller then discards its email. */
	async #store(entry: Entry<Outage>): Promise<Verdict> {
		entry.notBefore = 0;
		await this.#queue.adopt(entry);
		return "held";
	}

	/** Queues the summary that is due, if any, and then the outage for its next deadline. */
	#advance(outage: Outage): void {
		const now = this.#clock.now();
		this.#refresh(outage, now);
		const news = outage.alarms
			.filter(hasNews)
			.map(({ thresholdId }) => this.#context.thresholds.find(thresholdId)!);
		const isMuted = news.length > 0 && news.every((threshold) => isSilenced(threshold, now));
		if (!isMuted && now >= endDueAt(outage)) {
			// The signals that stay silent have a fault of their own.
			outage.sent = 1;
			if (news.length > 0) this.#summarise(outage);
			outage.alarms = outage.alarms.filter(({ endedAt }) => endedAt === null);
		} else if (!isMuted && now >= summaryDueAt(outage)) {
			outage.sent++;
			this.#summarise(outage);
		}
		if (outage.alarms.length === 0) return;
		const waitMs = Math.min(endDueAt(outage) - now, summaryDueAt(outage) - now, DAY_MS);
		// Only a mute leaves a deadline in the past, and it can end without an event.
		this.#queue.add(laneOf(outage), outage, waitMs > 0 ? Math.ceil(waitMs) : MINUTE_MS);
	}

	/** Takes the ends from the thresholds, because most of them send no email about an end. */
	#refresh(outage: Outage, now: number): void {
		const { thresholds } = this.#context;
		outage.alarms = outage.alarms.filter(
			({ thresholdId }) => thresholds.find(thresholdId)?.[channelOf(outage)],
		);
		for (const alarm of outage.alarms) {
			const cause = thresholds.find(alarm.thresholdId)!.notified?.cause;
			if (cause !== "offline" && cause !== "no_data") alarm.endedAt ??= now;
		}
	}

	#summarise({ alarms, chat, owner, sent }: Outage): void {
		const isLast = sent >= MESSAGES_PER_OUTAGE;
		this.#queue.add(`${OUTAGE_LANES}${owner}${chat ?? ""}`, {
			kind: "summary",
			owner,
			chat,
			isLast,
			alarms: structuredClone(alarms),
		});
		for (const alarm of alarms) alarm.isReported = true;
	}
}

function laneOf({ alarms, chat = "", firstAlarmAt }: Outage): string {
	return `${OUTAGE_LANES}${alarms[0]!.thresholdId} ${firstAlarmAt}${chat}`;
}
