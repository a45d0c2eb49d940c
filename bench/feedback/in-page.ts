declare global {
	interface Window {
		/** The times at which the page's board stepped, on the machine's clock in ms. */
		boardSteps: number[];
		/** The times at which the page scheduled another loudness of its tone. */
		toneChanges: number[];
	}
}

/** Runs in a page before its scripts, and records the changes of the gain behind the first oscillator. */
export function probeTone(): void {
	window.toneChanges = [];
	let isFirst = true;
	window.OscillatorNode = class extends OscillatorNode {
		override connect(node: never): never {
			if (isFirst) watch(node);
			isFirst = false;
			return super.connect(node) as never;
		}
	};
	function watch({ context, gain }: GainNode): void {
		const schedule = gain.setTargetAtTime.bind(gain);
		let last = 0;
		gain.setTargetAtTime = (value, atS, smoothingS) => {
			const aheadMs = 1_000 * Math.max(0, atS - context.currentTime);
			// A later value only ends the tone of a frozen tab.
			if (aheadMs < 1_000 && value !== last) {
				window.toneChanges.push(performance.timeOrigin + performance.now() + aheadMs);
				last = value;
			}
			return schedule(value, atS, smoothingS);
		};
	}
}

/** Makes the emulated board print the signal of `steps.py`. A sample's time is when it is due, so a late timer counts as delay. */
export function printSteps(): void {
	window.boardSteps = [];
	const startMs = performance.now();
	let [index, level, nextStep] = [0, 0, 0];
	setInterval(() => {
		let text = "";
		for (; startMs + 4 * index <= performance.now(); index++) {
			if (index === nextStep) {
				[level, nextStep] = [100 - level, index + 100 + Math.floor(51 * Math.random())];
				window.boardSteps.push(performance.timeOrigin + startMs + 4 * index);
			}
			text += `eeg:${(level + Math.random()).toFixed(3)}\r\n`;
		}
		if (text !== "") window.board.print(text);
	}, 4);
}
