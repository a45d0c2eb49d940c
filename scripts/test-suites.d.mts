export const SUITES: readonly string[];
export const SMOKE: RegExp;
export const ALONE: RegExp;
export const EXTENDED: RegExp;
export const PICTURES: RegExp;
export const SCREENSHOTS: RegExp;
