import type { Component } from "svelte";
import type { SurfaceProps } from "./surface.ts";

type PanelModule = { default: Component<SurfaceProps> };

// Separate from the registry, so that a room shows its signals without waiting for the players.
const panels = import.meta.glob<PanelModule>("./*/*-panel.svelte");

/** Loads the component of a registered surface. */
export const loadPanel = (name: string): Promise<PanelModule> => panels[`./${name}/${name}-panel.svelte`]!();
