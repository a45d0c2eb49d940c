import type { CommandState, CommandValue, Control } from "@sensocto/protocol";
import type { ColumnType, Generated } from "kysely";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		controls: ControlsTable;
		commands: CommandsTable;
	}
}

type OptionalControl = ColumnType<Control | null, string | null | undefined, string | null>;

/** The control of a signal, as its owner and its device have specified it. */
export interface ControlsTable {
	sensor_id: string;
	attribute_id: string;
	/** The owner's control. */
	chosen: OptionalControl;
	/** Whether the owner has removed the device's control. */
	is_removed: Generated<boolean>;
	/** Whether the owner lets Home Assistant send commands. */
	is_announced: Generated<boolean>;
	/** The device's control, in the signal's unit. */
	declared: OptionalControl;
	/** The unit that the device has last stated for its numbers. */
	device_unit: string | null;
	/** The MQTT topic and the field in which a device of a known family reports the signal. */
	state_topic: string | null;
	field: string | null;
}

/** The waiting commands, and those that have ended within the last hour. */
export interface CommandsTable {
	id: string;
	sensor_id: string;
	attribute_id: string;
	control: ColumnType<Control, string, never>;
	value: ColumnType<CommandValue, string, never>;
	state: CommandState;
	is_spent: boolean;
	reason: string | null;
	created_at: Date;
	expires_at: Date;
	ended_at: Date | null;
}
