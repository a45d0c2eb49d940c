import type { Surface } from "../surface.ts";

/** A host's saved view. It takes the place of the room's signals, because both use the page's time range. */
export const dashboard: Surface = { name: "dashboard", label: "Dashboard", needsHost: true };
