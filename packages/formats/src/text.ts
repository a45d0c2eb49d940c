// This entry point lets a program decode text without loading the readers of files.

export { decodeText } from "./recording/decode-text.ts";
