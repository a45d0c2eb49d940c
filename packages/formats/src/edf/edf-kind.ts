/** The differences between EDF+ and BDF+, its variant with 24 bits. */
export interface EdfKind {
	readonly name: "EDF" | "BDF";
	/** Bytes per sample. */
	readonly width: 2 | 3;
	readonly digitalMin: number;
	readonly digitalMax: number;
}

export const EDF: EdfKind = { name: "EDF", width: 2, digitalMin: -32_768, digitalMax: 32_767 };
export const BDF: EdfKind = { name: "BDF", width: 3, digitalMin: -8_388_608, digitalMax: 8_388_607 };
