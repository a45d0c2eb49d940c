/** Whether this device shares signals at present, for pages that do not know how it does. */
class SharingNow {
	/** Ends it; undefined while nothing is shared. */
	stop = $state.raw<() => void>();
	/** Samples that the server has not stored yet. */
	pending = $state(0);
}

/** The one state of sharing. */
export const sharingNow = new SharingNow();
