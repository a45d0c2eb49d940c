/** A room's shared surface, such as the media player, in a permission check. */
export interface SurfaceResource {
	/** Whether the room's settings enable the surface. */
	readonly isOn: boolean;
	/** The person who has control, or null if control is free. */
	readonly controllerId: string | null;
}

/**
 * Decides whether a participant may change a surface, for both the room channel and the room document. Returns the
 * error code of a refusal, or undefined if the change is allowed.
 *
 * @param personId Null if the author is unknown, as for a change from another server.
 */
export function surfaceRefusal(
	{ controllerId, isOn }: SurfaceResource,
	personId: string | null,
	needsControl: boolean,
): "forbidden" | "not_in_control" | undefined {
	if (!isOn) return "forbidden";
	return needsControl && controllerId !== null && controllerId !== personId ? "not_in_control" : undefined;
}
