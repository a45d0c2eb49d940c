export { BUSY, CHECKS_PERFORMANCE } from "./busy.ts";
export { TestEventSource } from "./event-source.ts";
export { findExternalData } from "./external-data.ts";
export { FakeClock, type FakeClockOptions } from "./fake-clock.ts";
export { FaultHook, type HookMetrics } from "./fault-hook.ts";
export type { FaultPlan, FlowFaults } from "./fault-plan.ts";
export { FaultProxy, type FaultProxyOptions } from "./fault-proxy.ts";
export { findProgram } from "./find-program.ts";
export { freePort } from "./free-port.ts";
export { hangDisk } from "./hung-disk.ts";
export { inlineSchemas } from "./inline-schemas.ts";
export { launchMosquitto, launchNats } from "./launch-broker.ts";
export { launchPostgres, type PostgresOptions } from "./launch-postgres.ts";
export {
	type Account,
	LaunchedProcess,
	type LaunchOptions,
	launchProcess,
	type ProcessExit,
} from "./launch-process.ts";
export type { LaunchedService } from "./launched-service.ts";
export { Nemesis } from "./nemesis.ts";
export type { ProxiedConnection } from "./proxied-connection.ts";
export { RefusedWebSocket } from "./refused-web-socket.ts";
export { SeededRng } from "./seeded-rng.ts";
export { CLI_PROGRAM, SERVER_PROGRAM } from "./server-programs.ts";
export { SmallDisk } from "./small-disk.ts";
export { type PairedSocket, type SocketPairOptions, socketPair } from "./socket-pair.ts";
export * from "./temporary-data-directory.ts";
export { type WaitOptions, waitUntil } from "./wait-until.ts";
export { chosenSeed, withSeed } from "./with-seed.ts";
