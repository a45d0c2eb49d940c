/** The largest magnitude of each coordinate in degrees. Some devices count longitudes from 0 to 360. */
export const MAX_DEGREES = { latitude: 90, longitude: 360 } as const;
