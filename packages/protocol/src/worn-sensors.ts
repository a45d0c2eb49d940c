/**
 * Maximum number of sensors that one person is assumed to wear. An account with more sends data for several people, such
 * as a clinic that lends chest straps.
 *
 * Live views count heart sensors and breathing sensors separately. A session counts all of an account's sensors, because
 * it stores only their ids, and its participants must not change when a device later sends another signal.
 */
export const MAX_WORN_SENSORS = 3;
