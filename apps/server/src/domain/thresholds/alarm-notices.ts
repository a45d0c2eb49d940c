import { isDeepStrictEqual } from "node:util";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import { DeliveryQueue, type Entry } from "../../infrastructure/outbound/delivery-queue.ts";
import type { MessageStore } from "../../infrastructure/outbound/message-files.ts";
import type { DeletedSamples } from "../sensor-index/sources.ts";
import { CHANNEL_NAMES, CHANNELS, type Channel, channelsOf } from "./alarm-channels.ts";
import type { AlarmSender } from "./alarm-sender.ts";
import { withoutDeleted } from "./deleted-quotes.ts";
import { type Notice, NoticePacer } from "./notice-pacer.ts";
import { OUTAGE_LANES, OutageMails } from "./outage-mails.ts";
import type { Threshold, Thresholds } from "./thresholds.ts";
import { chatOf } from "./webhook-formats.ts";

/** The call with which a stopping node passes a queued notification to another node, and its time limit in ms. */
const HAND_OVER = "alarms.adopt";
const HAND_OVER_MS = 2_000;

/** Dependencies of {@link AlarmNotices}. */
export interface AlarmNoticesContext {
	readonly log: Logger;
	readonly thresholds: Thresholds;
	readonly sender: AlarmSender;
	readonly store: MessageStore;
	readonly peers: Pick<Peers, "call" | "id" | "linked" | "on">;
}

/** Queues and retries alarm emails and webhooks, so that each is delivered at least once or shown as failed. */
export class AlarmNotices implements Worker {
	readonly #context: AlarmNoticesContext;
	#queue: DeliveryQueue<Notice> | undefined;
	#outages: OutageMails | undefined;
	/** Notifications that failed permanently since the start. */
	failed = 0;

	constructor(context: AlarmNoticesContext) {
		this.#context = context;
	}

	/** The times at which the undelivered notifications were queued, in ms. */
	get waiting(): number[] {
		const entries = this.#queue?.entries ?? [];
		const notices = entries.filter(({ message }) => message.by !== "pause");
		return [...notices, ...(this.#outages?.undelivered ?? [])].map(({ createdAt }) => createdAt);
	}

	async start(scope: Scope): Promise<void> {
		const { peers, sender, store, thresholds } = this.#context;
		const stored = (await store.load()) as Entry<unknown>[];
		const isOutage = ({ lane }: Entry<unknown>): boolean => lane.startsWith(OUTAGE_LANES);
		this.#outages = new OutageMails(scope, {
			...this.#context,
			store: { ...store, load: async () => stored.filter(isOutage) },
			onFailure: (id, by, error, willRetry) => this.#recordFailure(id, by, error, willRetry),
		});
		await this.#outages.open();
		const queue = new DeliveryQueue<Notice>(scope, {
			store: { ...store, load: async () => stored.filter((entry) => !isOutage(entry)) },
			deliver: (notice) => this.#deliver(notice, pacer),
			onFailure: ({ by, threshold }, error, willRetry) => {
				if (by !== "pause") this.#recordFailure(threshold.id, by, error, willRetry);
			},
		});
		const pacer: NoticePacer = new NoticePacer(queue, scope.clock);
		this.#queue = queue;
		await queue.open();
		scope.defer(thresholds.listeners.add(scope.bind(pacer.take)));
		scope.defer(thresholds.listeners.add(({ owner }) => void sender.remember(owner)));
		const adopt = (entry: Entry<Notice>) => {
			const { is, threshold } = entry.message;
			return (is === "ended" || thresholds.find(threshold.id) !== undefined) && queue.adopt(entry);
		};
		scope.defer(peers.on(HAND_OVER, adopt));
		scope.run(async () => {
			for (const { id } of [...thresholds.all()]) if (!scope.signal.aborted) await sender.check(id);
		});
	}

	async stop(): Promise<void> {
		const { peers } = this.#context;
		const handOver = async (call: string, entry: Entry<unknown>): Promise<boolean> => {
			for (const node of peers.linked)
				if (await peers.call(node, call, entry, HAND_OVER_MS).catch(() => false)) return true;
			return false;
		};
		await Promise.all([
			this.#outages?.close(handOver),
			this.#queue?.close((entry) => handOver(HAND_OVER, entry)),
		]);
	}

	/** Removes deleted samples from the queued notifications. */
	forgetSamples(deleted: DeletedSamples): void {
		for (const entry of this.#queue?.entries ?? []) {
			const { threshold } = entry.message;
			const change = withoutDeleted(threshold, deleted);
			if (change === null) continue;
			entry.message = { ...entry.message, threshold: { ...threshold, ...change } };
			void this.#queue!.adopt(entry);
		}
	}

	/** Checks the channels of a threshold that was just saved, and retries those whose settings have changed. */
	async saved(threshold: Threshold, before = threshold): Promise<Threshold> {
		const { sender, thresholds } = this.#context;
		for (const by of CHANNEL_NAMES) {
			if (CHANNELS[by].settings.every((name) => isDeepStrictEqual(threshold[name], before[name]))) continue;
			thresholds.setDelivery(threshold.id, by, null);
			this.#queue?.retry(`${threshold.id} ${by}`);
		}
		await sender.check(threshold.id);
		return thresholds.find(threshold.id) ?? threshold;
	}

	/** Sends a test notification once on each of a threshold's channels, and returns the results. */
	async test(
		threshold: Threshold,
		onErrorResponse?: (excerpt: string) => void,
	): Promise<Threshold["deliveries"]> {
		const { sender, thresholds } = this.#context;
		const { id } = threshold;
		const attempt = (by: Channel): Promise<unknown> =>
			sender.send(by, { by, is: "test", threshold }, threshold, onErrorResponse).then(
				() => this.#queue?.retry(`${id} ${by}`),
				(error) => sender.recordFailure(id, by, error, false),
			);
		await Promise.all(channelsOf(threshold).map(attempt));
		return (thresholds.find(id) ?? threshold).deliveries;
	}

	/** Only ends outlive their threshold or sensor, and nothing outlives its account. */
	async #deliver(notice: Notice, pacer: NoticePacer): Promise<void> {
		const { sender, thresholds } = this.#context;
		const { by, is, threshold } = notice;
		const current = thresholds.find(threshold.id);
		if (is !== "ended" && current?.sensorId !== threshold.sensorId) return;
		if (current === undefined && !(await sender.hasAccount(threshold.owner))) return;
		const settings = current ?? threshold;
		if (by === "pause" && is === "ended") pacer.releaseEnd(notice, current);
		else if (by === "pause") pacer.endPause(notice, settings);
		else if (settings[by] && !(await this.#leaveToOutage(notice))) await sender.send(by, notice, settings);
	}

	/** Returns whether the summary of an outage takes the place of a notification. */
	async #leaveToOutage(notice: Notice): Promise<boolean> {
		const { thresholds } = this.#context;
		const current = thresholds.find(notice.threshold.id);
		if (current === undefined) return false;
		if (notice.by === "mail") return this.#outages!.hold(notice);
		const chat = current.webhookGrouped ? chatOf(current) : undefined;
		return chat !== undefined && this.#outages!.hold(notice, chat);
	}

	#recordFailure(id: string, by: Channel, error: Error, willRetry: boolean): void {
		const { log, sender } = this.#context;
		const reason = sender.recordFailure(id, by, error, willRetry);
		if (willRetry) return;
		this.failed++;
		log.warn({ threshold: id, by, reason }, "failed to send an alarm notification");
	}
}
