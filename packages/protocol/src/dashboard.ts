import type { z } from "zod";
import type { gossipSchema, overviewSchema } from "./schemas/responses/operations-responses.ts";

export type { DashboardNode } from "./schemas/responses/operations-responses.ts";

/** Data of the admin dashboard. Times are in ms since 1970, and totals count from server start. */
export type DashboardOverview = z.infer<typeof overviewSchema>;

/** A module of the biomimetic layer, the adaptive algorithms that are modelled on biological systems. */
export type DashboardModule = DashboardOverview["modules"][number];

/** Whether a module is active, only logs its decisions (shadow mode), or is off. */
export type DashboardMode = DashboardModule["mode"];

/** How much attention viewers are paying to one sensor. */
export type DashboardAttention = DashboardOverview["attention"][number];

/** A circuit breaker that guards an external dependency. */
export type DashboardBreaker = DashboardOverview["breakers"][number];

/** The metrics of one feature. */
export type DashboardMetrics = DashboardOverview["features"][number];

/** A metric that a feature reports to operators. */
export type DashboardMetric = DashboardMetrics["figures"][number];

/** A recurring background job. */
export type DashboardJob = DashboardOverview["jobs"][number];

/** A server's Iroh node with its peers and topics. */
export type GossipView = z.infer<typeof gossipSchema>;
