import type { Surface } from "../surface.ts";

/** Paced breathing. */
export const pacer: Surface = { name: "pacer", label: "Breathe", needsHost: true };
