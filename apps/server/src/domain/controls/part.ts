import {
	CONTROL_LIMITS,
	type CommandValue,
	type Control,
	isSameControl,
	MINUTE_MS,
} from "@sensocto/protocol";
import type { Recipe } from "@sensocto/protocol/schemas";
import type { Scope } from "@sensocto/supervision";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { Job } from "../../infrastructure/job.ts";
import { type Base, worker } from "../../part.ts";
import type { AuditPart } from "../../storage/audit/part.ts";
import type { ReadingPart } from "../reading/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import type { DeviceLink, SensorRecord } from "../sensor-index/sensor-record.ts";
import type { SensorsPart } from "../sensors/part.ts";
import type { Command } from "./command.ts";
import { CommandRows } from "./command-store.ts";
import { Commands, type Outlet } from "./commands.ts";
import { ControlRequests, isAccepted } from "./control-requests.ts";
import { Controls } from "./controls.ts";
import {
	type Conversion,
	conversionOf,
	deviceUnitOf,
	inSignalUnit,
	valueForDevice,
} from "./device-values.ts";

declare module "../sensor-index/sensor-record.ts" {
	interface DeviceLink {
		/** Set if the channel can push commands. */
		readonly outlet?: Outlet | undefined;
	}
}

interface Dependencies {
	readonly audit: AuditPart;
	readonly cluster: ClusterPart;
	readonly database: DatabasePart;
	readonly reading: ReadingPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly recipeOf: (sensorId: string) => Recipe | undefined;
}

const PURGE_MS = 10 * MINUTE_MS;

const activeAt = ({ joinedAt = 0, lastFrameAt = 0 }: DeviceLink): number => Math.max(joinedAt, lastFrameAt);

/** Controls, and the commands that users send to them. */
export function controlsPart(
	{ clock, log, parts, retries }: Base,
	{ audit, cluster, database, reading, recipeOf, sensorIndex, sensors }: Dependencies,
) {
	const { ownership, registry, watchers } = sensorIndex;
	const store = new CommandRows(database.ref);
	/** Each function returns the outlets of a transport whose devices need no channel to receive commands. */
	const outletSources: ((sensorId: string) => Iterable<Outlet>)[] = [];

	function publish(sensorId: string, now: ReadonlyMap<string, Control>): void {
		const before = sensorIndex.controls.get(sensorId);
		const isSame = [...now].every(([id, control]) => isSameControl(control, before?.get(id)));
		if (isSame && now.size === (before?.size ?? 0)) return;
		if (now.size > 0) sensorIndex.controls.set(sensorId, now);
		else sensorIndex.controls.delete(sensorId);
		commands.offer(sensorId);
		const record = registry.lookup(sensorId);
		if (record === undefined) return;
		record.controls = sensorIndex.controls.get(sensorId);
		record.sensor?.pushConfig();
		sensors.directory.peek()?.changed(record, "state");
		rememberUnits(record);
	}

	/** A command can reach a device before its next report, after a restart or from another node. */
	function rememberUnits(record: SensorRecord): void {
		for (const attributeId of record.controls?.keys() ?? []) {
			const unit = deviceUnitOf(record, attributeId);
			if (unit !== undefined) controls.declare(record.id, attributeId, { device_unit: unit });
		}
	}
	sensors.controlledListeners.add(rememberUnits);

	const controls = new Controls({
		log,
		database: database.ref,
		gate: database.gate,
		exists: (id) => !ownership.resource(id).isNew,
		changed: publish,
	});
	const commands: Commands = new Commands({
		clock,
		log,
		retries,
		store,
		watchers,
		outletsOf: (id) => {
			const devices = [...(registry.lookup(id)?.devices ?? [])].sort((a, b) => activeAt(b) - activeAt(a));
			return [
				...devices.flatMap(({ outlet }) => outlet ?? []),
				...outletSources.flatMap((of) => [...of(id)]),
			];
		},
		isAccepted: (command) => isAccepted(controls, command),
		newestTime: (id, attributeId) => registry.lookup(id)?.store?.get(attributeId)?.ring.lastTime ?? 0,
		ended: () => void cluster.sync(),
	});
	const requests = new ControlRequests({
		clock,
		commands,
		controls,
		ownership,
		audit: audit.log,
		gate: database.gate,
		findSensor: (id) => sensors.removals.find(id),
		summarise: ({ id }) => sensors.directory.get().show(id),
		openSignal: (who, id, attributeId) => reading.opener.openForAlarm(who, id, attributeId),
	});
	const conversion = (sensorId: string, attributeId: string, isMessage: boolean): Conversion =>
		conversionOf(
			registry.lookup(sensorId),
			recipeOf(sensorId),
			attributeId,
			isMessage,
			controls.find(sensorId, attributeId)?.device_unit,
		);

	/** The database ends the commands and the announcements of a sensor that is deleted or transferred. */
	const reload = (sensorId: string): void => {
		if (!sensorIndex.controls.has(sensorId) && !commands.has(sensorId)) return;
		void retries.run(`reload the controls of sensor ${sensorId}`, async () => {
			await controls.load([sensorId]);
			await commands.reload(sensorId);
		});
	};
	ownership.onOwner(reload);
	sensorIndex.sources.onDeleted(({ sensorId }) => reload(sensorId));
	ownership.onPurged((sensorId) => {
		controls.forget(sensorId);
		commands.refuse(sensorId, () => true, null);
	});

	const purge = new Job({ name: "Delete old commands", everyMs: PURGE_MS, clock, log });
	const start = async (scope: Scope): Promise<void> => {
		await controls.load();
		controls.unsaved.start(scope);
		purge.start(scope, () => store.purge(clock.now() - CONTROL_LIMITS.keptMs));
	};
	return parts.make(
		{
			workers: [
				worker("Controls", () => ({ start, stop: () => controls.unsaved.stop() })),
				worker("Commands", () => commands),
			],
			jobs: [purge],
			pendingWrites: [controls.unsaved, commands.unsaved],
			caches: {
				controls: (ids) => controls.load(ids),
				commands: (ids) => Promise.all(ids.map((id) => commands.reload(id))),
			},
		},
		{
			commands,
			controls,
			outletSources,
			requests,
			/** Records the control that a device declares in its own unit, or that it declares none. */
			declare(sensorId: string, attributeId: string, control: Control | undefined, isMessage: boolean): void {
				const declared = control && inSignalUnit(control, conversion(sensorId, attributeId, isMessage));
				controls.declare(sensorId, attributeId, { declared: declared ?? null });
			},
			/** Returns a command's value as its device expects it. */
			valueForDevice: (command: Command, isMessage: boolean): CommandValue =>
				valueForDevice(command, conversion(command.sensorId, command.attributeId, isMessage)),
		},
	);
}

export type ControlsPart = ReturnType<typeof controlsPart>;
