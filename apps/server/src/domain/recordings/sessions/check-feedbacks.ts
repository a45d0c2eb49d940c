import { checkFeedback } from "@sensocto/formulas";
import type { Feedback } from "@sensocto/protocol";
import type { UpgradeGate } from "../../../infrastructure/database/upgrade-gate.ts";
import { yieldIfBusy } from "../../../infrastructure/time-slice.ts";
import { expressionError } from "../../reading/computed/expression-error.ts";

/** Checks the feedback of phases or of a plan before it is stored. @throws SensoctoError `invalid_expression`, `upgrade_pending` */
export type CheckFeedbacks = (
	parts: readonly { readonly feedback?: Feedback | undefined }[],
) => Promise<void>;

/** Returns the check. It waits for the gate, because the previous release would take a feedback for a resting reading. */
export function feedbackChecker(gate: Pick<UpgradeGate, "require">): CheckFeedbacks {
	return async (parts) => {
		for (const { feedback } of parts) {
			if (feedback === undefined) continue;
			gate.require("Feedback");
			const fault = checkFeedback(feedback);
			if (fault !== null) throw expressionError(fault.error, { field: fault.field });
			await yieldIfBusy();
		}
	};
}
