import type { PracticePlan } from "@sensocto/protocol/schemas";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { counted } from "../../text/counted.ts";
import { roundedText } from "../../text/number-text.ts";
import { feedbackName } from "../feedback/feedback-text.ts";
import { lengthsText } from "../rooms/surfaces/pacer/rhythms.ts";

/** Describes one practice: "10 minutes at 6 breaths per minute". The resonance rate is described as another person's. */
export function planText({
	feedback,
	minutes,
	rhythm,
}: Pick<PracticePlan, "feedback" | "minutes" | "rhythm">): string {
	const length = counted(minutes, "minute");
	if (feedback !== undefined) return `${length} of feedback: ${feedbackName(feedback)}`;
	if (rhythm === null) return `${length} at their resonance rate`;
	const { hold, hold_out = 0 } = rhythm.ratio;
	// With holds, the lengths say more than the rate.
	if (hold + hold_out > 0) return `${length} in the rhythm ${lengthsText(rhythm)}`;
	return `${length} at ${roundedText(rhythm.rate, 1)} breaths per minute`;
}

/** Describes a plan's goal: "5 days a week". */
export function daysText({ days_per_week }: Pick<PracticePlan, "days_per_week">): string {
	if (days_per_week === null) return "No weekly goal";
	return days_per_week === 1 ? "1 day a week" : `${days_per_week} days a week`;
}

/** Describes a person's last 7 days: "3 of 5 days". */
export function practisedText(days: number, goal: number | null): string {
	if (goal === null || days > goal) return counted(days, "day");
	return goal === 1 ? `${days} of 1 day` : `${days} of ${goal} days`;
}

/** Names the room whose host has set a plan. Without a connection, the user's rooms may be unknown. */
export function planOriginText(roomId: string | null): string {
	return myRooms.all?.find(({ id }) => id === roomId)?.name ?? "your host";
}
