export { BUSY, CHECKS_PERFORMANCE } from "./busy.ts";
export { TestEventSource } from "./event-source.ts";
export { findExternalData } from "./external-data.ts";
export { FakeClock } from "./fake-clock.ts";
export { FaultHook, type HookMetrics } from "./fault-hook.ts";
export type { FaultPlan } from "./fault-plan.ts";
export { FaultProxy } from "./fault-proxy.ts";
export { findProgram } from "./find-program.ts";
export { findPython } from "./find-python.ts";
export { freePort } from "./free-port.ts";
export { hangDisk } from "./hung-disk.ts";
export { inlineSchemas } from "./inline-schemas.ts";
export { launchMosquitto, launchNats } from "./launch-broker.ts";
export { launchPostgres } from "./launch-postgres.ts";
export {
	LaunchedProcess,
	type LaunchOptions,
	launchProcess,
	type ProcessExit,
} from "./launch-process.ts";
export type { LaunchedService } from "./launched-service.ts";
export { RefusedWebSocket } from "./refused-web-socket.ts";
export { SeededRng } from "./seeded-rng.ts";
export { CLI_PROGRAM, SERVER_PROGRAM } from "./server-programs.ts";
export { SmallDisk } from "./small-disk.ts";
export * from "./temporary-data-directory.ts";
export { waitUntil } from "./wait-until.ts";
export { chosenSeed, withSeed } from "./with-seed.ts";
