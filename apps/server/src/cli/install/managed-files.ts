import { createHash } from "node:crypto";
import { chmodSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Machine } from "./machine.ts";

/** Holds the checksum of each file as the installer last wrote it. */
const RECORD = "/etc/sensocto/installed.json";

/** A configuration file as the installer would write it. */
export interface ManagedFile {
	readonly path: string;
	readonly content: string;
	/** Default: readable by all. */
	readonly mode?: number;
	readonly group?: string;
}

/** Writes configuration files, and recognises those that an operator has written or edited. */
export class ManagedFiles {
	readonly #machine: Machine;
	readonly #checksums: Record<string, string>;

	constructor(machine: Machine) {
		this.#machine = machine;
		this.#checksums = JSON.parse(machine.read(RECORD) ?? "{}") as Record<string, string>;
	}

	/** Whether a file exists and differs from what the installer last wrote. Such a file must not be replaced. */
	isOperators(file: string): boolean {
		const content = this.#machine.read(file);
		return content !== undefined && checksumOf(content) !== this.#checksums[file];
	}

	/** Replaces a file atomically. A secret in it is never readable by other accounts. */
	write(file: ManagedFile): void {
		this.#replace(file);
		this.#checksums[file.path] = checksumOf(file.content);
		this.#replace({ path: RECORD, content: `${JSON.stringify(this.#checksums, null, "\t")}\n` });
	}

	#replace({ content, group, mode = 0o644, path: file }: ManagedFile): void {
		const target = this.#machine.at(file);
		const unfinished = `${target}.unfinished`;
		mkdirSync(path.dirname(target), { recursive: true });
		rmSync(unfinished, { force: true });
		writeFileSync(unfinished, content, { flush: true, mode: 0o600 });
		if (group !== undefined) this.#machine.run("chgrp", group, unfinished);
		chmodSync(unfinished, mode);
		renameSync(unfinished, target);
	}
}

function checksumOf(content: string): string {
	return createHash("sha256").update(content).digest("hex");
}
