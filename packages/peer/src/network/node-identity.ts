/** The key pair that identifies this node to others. */
export interface NodeIdentity {
	/** 32 bytes as hexadecimal digits. */
	readonly secretKey: string;
	/** The public key, in the same format. */
	readonly id: string;
}
