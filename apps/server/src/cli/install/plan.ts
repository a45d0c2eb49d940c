import { readFileSync } from "node:fs";
import path from "node:path";
import type { Machine } from "./machine.ts";
import { type ManagedFile, ManagedFiles } from "./managed-files.ts";

/** The service's working directory, with its program and settings. */
export const HOME = "/opt/sensocto";

/** One change to the machine. */
export interface Step {
	readonly description: string;
	apply(): void;
}

/**
 * The changes that a machine still needs. Creating a plan changes nothing.
 *
 * Invariants:
 * 1. A step is planned only if its result is missing, so a second run completes an interrupted one.
 * 2. A file that an operator has written or edited is never replaced. Lines may be appended to it.
 */
export class Plan {
	readonly steps: Step[] = [];
	/** Guesses that the installer made, and things that it leaves to the operator. */
	readonly notes: string[] = [];
	readonly machine: Machine;
	readonly files: ManagedFiles;
	readonly hostname: string;
	/** The checkout or package that is being installed. */
	readonly source: string;

	constructor(machine: Machine, hostname: string, source: string) {
		this.machine = machine;
		this.files = new ManagedFiles(machine);
		this.hostname = hostname;
		this.source = source;
	}

	add(description: string, apply: () => unknown): void {
		this.steps.push({ description, apply });
	}

	/** Returns a file of `deploy`, with the host name filled in. */
	template(name: string): string {
		const text = readFileSync(path.join(this.source, "deploy", name), "utf8");
		return text.replaceAll("sensocto.example", this.hostname);
	}

	/** Whether a file must be written. Notes a file that differs but belongs to the operator. */
	needs(file: ManagedFile): boolean {
		if (this.machine.read(file.path) === file.content) return false;
		if (!this.files.isOperators(file.path)) return true;
		this.notes.push(`${file.path} has your changes and is not replaced. Delete it to get the supplied one.`);
		return false;
	}

	/** Plans to write a file if it is needed. Returns whether it is. */
	addFile(file: ManagedFile): boolean {
		if (!this.needs(file)) return false;
		const verb = this.machine.read(file.path) === undefined ? "Create" : "Update";
		this.add(`${verb} ${file.path}`, () => this.files.write(file));
		return true;
	}

	/** Plans to enable and start a service, or to restart it if its files change. */
	addService(service: string, hasChanges: boolean): void {
		const { machine } = this;
		if (machine.isRunning(service) && !hasChanges) return;
		this.add(`${machine.isActive(service) ? "Restart" : "Start"} the service ${service}`, () => {
			machine.run("systemctl", "daemon-reload");
			machine.run("systemctl", "enable", service);
			machine.run("systemctl", "restart", service);
		});
	}
}
