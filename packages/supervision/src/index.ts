export { type Clock, systemClock, type Timer } from "./clock.ts";
export type { Mailbox } from "./mailbox.ts";
export { Ref } from "./ref.ts";
export type { Release, Scope } from "./scope.ts";
export { SupervisionError } from "./supervision-error.ts";
export type { SupervisionEvent } from "./supervision-event.ts";
export { Supervisor, type SupervisorOptions } from "./supervisor.ts";
export type { TreeNode } from "./tree-node.ts";
export type { ChildSpec, Worker } from "./worker.ts";
