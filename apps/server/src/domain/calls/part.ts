import { type CallNetwork, callTopic, type DashboardMetric } from "@sensocto/protocol";
import { Ref, Supervisor } from "@sensocto/supervision";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { type Base, type Config, UNBOUNDED, worker } from "../../part.ts";
import type { RoomPerson } from "../rooms/live/presence.ts";
import type { RoomsPart } from "../rooms/part.ts";
import { CallHandle, type CallListener } from "./call-handle.ts";
import { CallRegistry } from "./call-registry.ts";
import type { CallServer } from "./call-server.ts";
import { JanusProcess } from "./janus/janus-process.ts";
import { StunResponder } from "./stun-responder.ts";
import { turnCredentials } from "./turn-credentials.ts";

interface Dependencies {
	readonly cluster: ClusterPart;
	readonly rooms: RoomsPart;
}

/** Voice and video calls in rooms: their servers, the STUN responder and Janus. */
export function callsPart(
	{ clock, config, log, parts }: Base,
	{ cluster: { bus, owners }, rooms: { store } }: Dependencies,
) {
	const { settings } = config;
	const hosts = mediaHosts(config);
	const [hasStun, hasJanus] = [settings.STUN_SERVERS.length === 0, settings.CALL_SERVER === "janus"];
	const stun = new StunResponder({ hosts, log, port: settings.STUN_PORT ?? config.port });
	const janus = new JanusProcess({ hosts, log, ports: settings.JANUS_PORTS, publicIp: settings.PUBLIC_IP });
	const running = new Set<CallServer>();
	const supervisor = new Ref<Supervisor>("the calls' supervisor");
	const calls = () => [...running].filter(({ size }) => size > 0);
	const participants = () => calls().reduce((sum, { size }) => sum + size, 0);
	const callsBy = (topology: string) => calls().filter((call) => call.topology === topology).length;

	function statistics(): DashboardMetric[] {
		const all: DashboardMetric[] = [
			{ name: "Calls", value: calls().length },
			{ name: "People in calls", value: participants() },
		];
		if (hasStun)
			all.push({
				name: "STUN responses",
				value: stun.responses,
				...(stun.problem && { warning: stun.problem }),
			});
		if (hasJanus)
			all.push(
				{ name: "Calls through Janus", value: callsBy("janus") },
				{ name: "Janus version", value: janus.version, ...(janus.warning && { warning: janus.warning }) },
			);
		return all;
	}

	return parts.make(
		{
			workers: [
				...(hasStun ? [worker("StunResponder", () => stun)] : []),
				...(hasJanus ? [worker("JanusProcess", () => janus)] : []),
				worker(
					"CallSupervisor",
					() =>
						new Supervisor("CallSupervisor", { strategy: "one_for_one", stopTogether: true, ...UNBOUNDED }),
					supervisor,
				),
				worker("CallRegistry", () => new CallRegistry({ bus, janus, owners, running, store }, supervisor)),
			],
			statistics: { title: "Calls", read: statistics },
			metrics: (telemetry) => {
				telemetry.gauges("sensocto_calls", "Calls on this node", "topology", () =>
					["mesh", "janus"].map((topology) => [topology, callsBy(topology)] as const),
				);
				telemetry.gauge("sensocto_call_participants", "People in the calls on this node", participants);
				telemetry.counter("sensocto_stun_responses_total", "STUN responses sent", () => stun.responses);
				if (!hasJanus) return;
				telemetry.gauge("sensocto_janus_up", "Whether Janus is running", () => (janus.client ? 1 : 0));
				telemetry.counter(
					"sensocto_janus_failures_total",
					"Exits and failed starts of Janus",
					() => janus.failures,
				);
			},
		},
		{
			/** Returns why the STUN responder or Janus is not working. */
			failure: (): string | undefined => stun.problem || (hasJanus && janus.warning) || undefined,
			/** Returns a channel's handle to the call of a room. */
			open: (roomId: string, listener: CallListener): CallHandle =>
				new CallHandle({ bus, owners, topic: callTopic(roomId), link: uuidV7(clock.now()) }, listener),
			/** Changes a person's name in the calls that run on this node. */
			rename: (person: RoomPerson): void => {
				for (const call of running) call.rename(person);
			},
			/** Returns the STUN and TURN servers for a participant, with new credentials. */
			networkFor: (userId: string): CallNetwork => {
				const { CALL_RELAY_ONLY, STUN_SERVERS, TURN_SECRET, TURN_URLS } = settings;
				const turn = {
					urls: TURN_URLS,
					...(TURN_SECRET && turnCredentials(TURN_SECRET, userId, clock.now())),
				};
				return {
					ice_servers: [{ urls: STUN_SERVERS }, turn].filter(({ urls }) => urls.length > 0),
					stun_port: stun.port,
					relay_only: CALL_RELAY_ONLY,
				};
			},
		},
	);
}

export type CallsPart = ReturnType<typeof callsPart>;

/** Returns the addresses on which STUN and Janus listen. A wildcard includes the others. */
export function mediaHosts({ host, settings }: Config): string[] {
	if (settings.CALL_HOST !== undefined) return [settings.CALL_HOST];
	const hosts = [...new Set(settings.SHARE_ENABLED ? [host, settings.SHARE_HOST] : [host])];
	const wildcard = ["::", "0.0.0.0"].find((each) => hosts.includes(each));
	return wildcard === undefined ? hosts : [wildcard];
}
