/** A delivery failure that a retry cannot fix, such as an SMTP 5xx reply. */
export class PermanentFailure extends Error {
	override readonly name = "PermanentFailure";
}
