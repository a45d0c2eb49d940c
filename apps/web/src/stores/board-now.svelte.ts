import type { BoardOutput, BoardSignal } from "@sensocto/boards";
import { ListenerSet } from "@sensocto/protocol";

/** This tab's board, for components that do not depend on its code. */
class BoardNow {
	/** Undefined without a board. */
	board = $state.raw<{ readonly sensorId: string; readonly signals: readonly BoardSignal[] }>();
	/** Called with the board's numbers as soon as they are read, also while the server is unreachable. */
	readonly arrivals = new ListenerSet<[arrivals: BoardOutput["arrivals"]]>();
}

export const boardNow = new BoardNow();
