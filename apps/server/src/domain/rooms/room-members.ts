import type { RoomRole } from "@sensocto/protocol";

/** A room's roles by person id. It reports each arrival and departure, so that rooms can be indexed by member. */
export class RoomMembers extends Map<string, RoomRole> {
	onChange: ((personId: string, isMember: boolean) => void) | undefined;

	override set(personId: string, role: RoomRole): this {
		super.set(personId, role);
		this.onChange?.(personId, true);
		return this;
	}

	override delete(personId: string): boolean {
		this.onChange?.(personId, false);
		return super.delete(personId);
	}

	override clear(): void {
		for (const personId of [...this.keys()]) this.delete(personId);
	}
}
