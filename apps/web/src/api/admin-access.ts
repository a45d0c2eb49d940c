/** The sensor whose page an admin has opened with admin access. */
let openedId: string | undefined;

/** Requests full access to a sensor, until the returned function is called. The server logs its use for the owner. */
export function useAdminAccess(sensorId: string): () => void {
	openedId = sensorId;
	return () => {
		if (openedId === sensorId) openedId = undefined;
	};
}

/** Adds the parameter for admin access to the path of a request that is only about that sensor. */
export function withAdminAccess(path: string): string {
	if (openedId === undefined) return path;
	const [route = "", query] = path.split("?");
	const isAboutSensor =
		route === "/api/export"
			? new URLSearchParams(query).getAll("sensors").filter(Boolean).join() === openedId
			: `${route}/`.startsWith(`/api/sensors/${encodeURIComponent(openedId)}/`);
	return isAboutSensor ? `${path}${query === undefined ? "?" : "&"}shared_only=false` : path;
}
