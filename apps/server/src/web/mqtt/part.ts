import type { DashboardMetric } from "@sensocto/protocol";
import { type ChildSpec, Ref } from "@sensocto/supervision";
import type { AccountsPart } from "../../accounts/part.ts";
import type { ControlsPart } from "../../domain/controls/part.ts";
import type { QuotasPart } from "../../domain/quotas/part.ts";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import { plainId } from "../../domain/sensor-index/sensor-id-resolver.ts";
import type { SensorsPart } from "../../domain/sensors/part.ts";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import { connectionLimits, openFileLimit } from "../../infrastructure/connection-limits.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, type Upgrades, worker } from "../../part.ts";
import type { Identity } from "../../policy/identity.ts";
import { may, standsInForDevice } from "../../policy/may.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import type { DevicesPart } from "../devices/part.ts";
import type { LiveValuesPart } from "../live-values/part.ts";
import type { PayloadsPart } from "../payloads/part.ts";
import { BrokerClient } from "./broker/broker-client.ts";
import { installationIds } from "./broker/installation-id.ts";
import { replaceSessionFilters } from "./broker/session-filters.ts";
import { MqttServer } from "./mqtt-server.ts";

interface Dependencies {
	readonly accounts: AccountsPart;
	readonly cluster: ClusterPart;
	readonly controls: ControlsPart;
	readonly database: DatabasePart;
	readonly devices: DevicesPart;
	readonly history: HistoryPart;
	readonly liveValues: LiveValuesPart;
	readonly payloads: PayloadsPart;
	readonly quotas: QuotasPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
}

/** MQTT: the endpoint for devices and subscribers, and the client of an existing broker. Both are off by default. */
export function mqttPart(
	{ clock, config, listeners, log, parts }: Base,
	{
		accounts: { authenticator, isStillValid, whileValid },
		cluster,
		controls,
		database,
		devices,
		history,
		liveValues,
		sensorIndex,
		payloads,
		quotas,
		sensors,
	}: Dependencies,
) {
	const { settings } = config;
	const {
		MQTT_PORT: port,
		MQTT_TLS_PORT: tlsPort,
		MQTT_BROKER_URL: url,
		MQTT_BROKER_TOKEN: token,
	} = settings;
	const { idResolver, ownership, registry } = sensorIndex;
	const shared = {
		clock,
		controls,
		log,
		payloads,
		whileValid,
		acknowledgement: history.acknowledgement,
		join: devices.joinSensor,
		liveValues: liveValues.open,
		resolveForFeeding: (who: Identity, id: string) => idResolver.resolveForFeeding(who, id),
		// The topics have the id that the device sends, which means another sensor to another user.
		receivesCommands: (who: Identity, id: string, isFeeding: boolean): boolean =>
			standsInForDevice(who, ownership.resource(id), isFeeding) &&
			(isFeeding || idResolver.resolveForFeeding(who, plainId(id)) === id),
	};

	const server = new Ref<MqttServer>("the MQTT server");
	const certificate = settings.MQTT_TLS_CERTIFICATE!;
	const createServer = () =>
		new MqttServer({
			...shared,
			isStillValid,
			resolveForReading: (who, id) => idResolver.resolveForReading(who, id),
			listeners,
			port,
			host: config.host,
			tls:
				tlsPort === undefined
					? undefined
					: { port: tlsPort, certificate, key: settings.MQTT_TLS_KEY ?? certificate },
			maxConnections: connectionLimits(openFileLimit(), settings).mqtt,
			quota: quotas.connectionQuota,
			rateLimit: settings.RATE_LIMIT,
			identify: (password, proximity) => authenticator.socket(password, proximity),
		});
	const upgrades: Upgrades = { "/mqtt": (...request) => server.peek()?.upgrade(...request) ?? false };

	const client = new Ref<BrokerClient>("the client of the MQTT broker");
	const createClient = () =>
		new BrokerClient({
			...shared,
			url: url!,
			mayCommand: (who, id) => may(who, "command", ownership.resource(id)),
			isAbsentMqttSensor: (id) => {
				const record = registry.lookup(id);
				return record?.identity.connectorType === "mqtt" && !record.isConnected;
			},
			installationIds: () =>
				installationIds(database.ref, settings.DATABASE_URL === undefined ? config.dataDir : ""),
			onDeleted: (listener) => sensorIndex.sources.onDeleted(listener),
			markLate: (id, arrived) => sensors.ref.peek()?.markLate(id, arrived),
			replaceFilters: (filters, unsubscribe) => replaceSessionFilters(database.ref, filters, unsubscribe),
			filters: settings.MQTT_BROKER_TOPICS,
			published: settings.MQTT_BROKER_PUBLISH,
			discoveryPrefix: settings.MQTT_BROKER_DISCOVERY,
			// The configuration allows a missing token only in open mode.
			identify: async () => (token === undefined ? authenticator.local : authenticator.identify(token)),
		});

	controls.outletSources.push((id) => [
		...(server.peek()?.outletsFor(id) ?? []),
		...(client.peek()?.outlets ?? []),
	]);

	const isListening = (port ?? tlsPort) !== undefined;
	const workers: ChildSpec[] = [];
	if (isListening) workers.push(worker("MqttServer", createServer, server));
	if (url !== undefined)
		workers.push(...cluster.singleton("MQTT broker", [worker("BrokerClient", createClient, client)]));
	return parts.make({
		workers,
		...(isListening && { upgrades }),
		...(url !== undefined && {
			statistics: { title: "MQTT broker", read: () => [connectionOf(client.peek())] },
		}),
		metrics: (telemetry) => {
			if (isListening)
				telemetry.gauge(
					"sensocto_mqtt_connections",
					"Open MQTT connections",
					() => server.peek()?.connectionCount ?? 0,
				);
			if (url !== undefined)
				telemetry.gauge(
					"sensocto_mqtt_broker_connected",
					"1 if this node is connected to the MQTT broker",
					() => Number(client.peek()?.isConnected ?? false),
				);
		},
	});
}

/** In a cluster, only one node has a client. */
function connectionOf(client: BrokerClient | undefined): DashboardMetric {
	const metric = { name: "Connections", value: client?.isConnected ? 1 : 0 };
	return client?.problem === undefined ? metric : { ...metric, warning: client.problem };
}
