import { backoffMs, LIVE_LINK_TOPIC, type LinkEvents, type SensoctoError } from "@sensocto/protocol";
import { linkRequests } from "../../api/live-link-page.ts";
import { session } from "../../stores/session.svelte.ts";
import { LinkedSignals } from "./linked-signals.ts";

/** The delays before a join that the server could not take is repeated. */
const RETRY = { firstMs: 1_000, maxMs: 30_000 } as const;

/** Follows a live link's channel. Create it during component initialisation. */
export class LinkConnection {
	/** Undefined until the view has arrived, and after the link has ended. */
	signals = $state.raw<LinkedSignals>();
	/** Increases when the limits of alarms may have changed. */
	sourcesVersion = $state(0);
	problem = $state<"invalid" | "busy">();

	constructor(key: string) {
		const refuse = linkRequests.respond;
		linkRequests.respond = async (path) =>
			(await this.signals?.respond(new URL(path, location.origin))) ?? refuse(path);
		$effect(() => session.connect());
		$effect(() => this.#follow(key));
	}

	#follow(key: string): () => void {
		const channel = session.socket.channel(LIVE_LINK_TOPIC, { key });
		const on = <Event extends keyof LinkEvents>(event: Event, handle: (payload: LinkEvents[Event]) => void) =>
			channel.on(event, (payload) => {
				session.observeTime((payload as { now: number }).now);
				handle(payload as LinkEvents[Event]);
			});
		on("view", (view) => this.#show(view));
		on("track", (track) => this.signals?.replace(track));
		on("samples", (samples) => this.signals?.append(samples));
		on("sources", (sources) => {
			this.signals?.describe(sources);
			this.sourcesVersion++;
		});

		let timer: ReturnType<typeof setTimeout> | undefined;
		let attempt = 0;
		const join = (): void => void channel.join().catch(refused);
		// A link of a disabled account works again later, and a node of the previous release knows no links.
		const refused = (error: SensoctoError): void => {
			this.problem = error.code === "invalid_live_link" ? "invalid" : "busy";
			if (this.problem === "invalid") this.#show(undefined);
			if (channel.state === "closed") timer = setTimeout(join, backoffMs(RETRY, attempt++));
		};
		channel.onRefused(refused);
		channel.onJoin(() => (this.problem = undefined));
		join();
		return () => {
			clearTimeout(timer);
			void channel.leave();
		};
	}

	#show(view: LinkEvents["view"] | undefined): void {
		this.signals?.close();
		this.signals = view && new LinkedSignals(view);
	}
}
