import { type DeliveryChoice, type DeliveryNotice, FULL_DELIVERY } from "@sensocto/protocol";
import { roundedText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import { localTime } from "../clock/local-time.ts";
import { pulse } from "../pulse.svelte.ts";
import { session } from "../session.svelte.ts";
import { deliveryReason, deliveryText, isThrottled } from "./delivery-text.ts";
import { streams } from "./live-streams.ts";
import { RateMeter } from "./rate-meter.ts";

/** Delivery statistics of this tab: measured frame and sample rates, and the delivery mode that the server reports. */
class Delivery {
	#notice = $state.raw(FULL_DELIVERY);
	#chosen = $state<DeliveryChoice>("auto");
	#listedAt = localTime();
	readonly #frames = new RateMeter(localTime);
	readonly #samples = new RateMeter(localTime);

	constructor() {
		session.viewer.onDelivery((notice) => {
			this.#notice = notice;
		});
		// Each join starts at full rate. The server sends a notice if that changes.
		session.viewer.channel.onJoin(() => {
			this.#notice = FULL_DELIVERY;
		});
		session.viewer.onDirectory(() => {
			this.#listedAt = localTime();
		});
		session.viewer.onBatch((batch) => {
			if (batch.seed) return;
			this.#frames.count(1);
			this.#samples.count(batch.blocks.reduce((sum, { times }) => sum + times.length, 0));
		});
	}

	/** Samples per second across all visible signals. */
	get samplesPerSecond(): number {
		pulse.tick;
		return this.#samples.perSecond();
	}

	/** The delivery mode that the server reports for this tab. */
	get notice(): DeliveryNotice {
		return this.#notice;
	}

	/** The measured rate and the reason: "Delivered 24 Hz · full rate". */
	get badge(): string {
		pulse.tick;
		const { measured, declared } = streams.delivered();
		const framesHz = this.#frames.perSecond();
		const windowMs = streams.longestWindowMs;
		return deliveryText({ framesHz, samplesHz: measured, declaredHz: declared, windowMs }, this.#notice);
	}

	/** A sentence that explains the current delivery rate. */
	get reason(): string {
		pulse.tick;
		return deliveryReason(this.#notice, streams.longestWindowMs);
	}

	/** Whether updates are throttled. */
	get slowed(): boolean {
		pulse.tick;
		return this.#notice.reason !== null || isThrottled({ windowMs: streams.longestWindowMs });
	}

	/** Delay of the sensor list, in ms. The server may suspend its updates while it has paused a congested connection. */
	get directoryDelayMs(): number {
		const { label, reason } = this.#notice;
		const isStalled = label === "paused" && reason === "your connection";
		return session.delayMs + (isStalled ? localTime() - this.#listedAt : 0);
	}

	/** The delivery rate that the user selected. */
	get chosen(): DeliveryChoice {
		return this.#chosen;
	}

	/** Selects a delivery rate instead of the automatic one. */
	choose(choice: DeliveryChoice): void {
		this.#chosen = choice;
		session.viewer.choose(choice);
	}

	/** The formatted sample rate: "4,200 samples/s". */
	get text(): string {
		const rounded = Math.round(this.samplesPerSecond);
		return `${roundedText(rounded)} ${word(rounded === 1 ? "sample" : "samples")}/s`;
	}
}

export const delivery = new Delivery();
