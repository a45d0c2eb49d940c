import { type CallParticipant, type CallSending, SENDING_FIELD } from "@sensocto/protocol";

/** Whether a client sends sound, video or a screen. */
export const isSending = (client: CallSending): boolean =>
	Object.values(SENDING_FIELD).some((field) => client[field]);

/**
 * Whether a device that sends nothing has a reason to be in a call.
 *
 * Someone who has sent and is muted now counts, because a listener who connected only on their next word would miss it.
 * The call stays on the user's other device if that one is in it.
 */
export function hasSomethingToPlay(others: readonly CallParticipant[], ownId: string | undefined): boolean {
	if (others.some(({ connected, user_id }) => connected && user_id === ownId)) return false;
	return others.some((other) => other.user_id !== ownId && (isSending(other) || other.listen_only === false));
}
