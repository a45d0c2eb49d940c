/** What is known about a signal besides its values. */
export interface Signal {
	readonly name: string;
	/** The attribute type, if the name does not imply it. */
	readonly type?: string | undefined;
	readonly unit?: string | undefined;
	/** Whether the name or the device's family states the unit, so that the recipe's takes precedence. */
	readonly isUnitOfName?: boolean | undefined;
	readonly displayName?: string | undefined;
}
