import type { FaultPlan } from "@sensocto/testkit";

/**
 * A connection that lets a device join, and falls silent at the first reply to a batch.
 *
 * A device records in real time. It could finish before a slow test injects a fault, but not without that reply.
 */
export const LOST_REPLIES: FaultPlan = { toClient: { silentAtText: '"seq":' } };
