/** The columns that tests of notifications share: Ann's threshold, with email and a webhook, before its first alarm. */
export const THRESHOLD_ROW = {
	owner_id: "ann",
	above: 100,
	below: null,
	by_mail: true,
	webhook: "https://example.org/",
	quiet: null,
	limits_set_at: new Date(0),
	muted_until: null,
	raised_at: null,
	pending: null,
	state_version: 0,
	failure: null,
	deliveries: {},
};
