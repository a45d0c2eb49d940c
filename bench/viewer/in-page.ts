/** The functions of this file run in the browser, so they use nothing outside themselves. */

/** What a plot reports to `window.__trends` when it draws. */
interface Drawing {
	fromMs: number;
	toMs: number;
	data: { x: number[]; ys: (number | null)[][] };
}

/** A visible plot's size in CSS pixels, and its recorded drawings. */
interface RecordedPlot {
	width: number;
	height: number;
	drawings: Drawing[];
}

interface BarePlot {
	batch(change: () => void): void;
	setData(data: unknown[], resetScales: boolean): void;
	setScale(key: string, range: { min: number; max: number }): void;
}

declare global {
	interface Window {
		__viewer: {
			/** Whether each plot keeps all its drawings, and not only the last. */
			isRecording: boolean;
			visible(): (RecordedPlot & { isBusy: boolean })[];
		};
		__drawBare(): Promise<void>;
		uPlot: new (options: object, data: unknown[], host: HTMLElement) => BarePlot;
	}
}

/** Collects the drawings of the page's plots. */
export function watchPlots(): void {
	const byLabel = new Map<string | null, Drawing[]>();
	const set = (label: string, drawing: Drawing): void => {
		const earlier = window.__viewer.isRecording ? (byLabel.get(label) ?? []) : [];
		byLabel.set(label, [...earlier, drawing]);
	};
	Object.assign(window, { __trends: { set } });
	window.__viewer = {
		isRecording: false,
		visible: () =>
			Array.from(document.querySelectorAll('[data-testid="trend"]')).flatMap((plot) => {
				const { height, top, width } = plot.getBoundingClientRect();
				const drawings = byLabel.get(plot.getAttribute("aria-label")) ?? [];
				const isBusy = plot.closest('[aria-busy="true"]') !== null;
				return top < innerHeight ? { drawings, height, isBusy, width } : [];
			}),
	};
}

/** Returns the page's time once every visible plot shows a window of this length, with a point for every second pixel. */
export function sharpAt(windowMs: number): number | false {
	const plots = window.__viewer.visible();
	const isSharp = plots.every(({ drawings, isBusy, width }) => {
		const last = drawings.at(-1);
		if (isBusy || last === undefined || last.toMs - last.fromMs > 1.1 * windowMs) return false;
		return last.data.x.filter((ms) => ms >= last.fromMs && ms <= last.toMs).length >= width / 2;
	});
	return plots.length > 0 && isSharp && performance.now();
}

/** Halves the window several times at once with the plus key, which every release has. Returns the page's time before. */
export function zoomIn(halvings: number): number {
	const startedAt = performance.now();
	const plot = document.querySelector('[data-testid="trend"]')!;
	for (let count = 0; count < halvings; count++)
		plot.dispatchEvent(new KeyboardEvent("keydown", { key: "+", bubbles: true }));
	return startedAt;
}

/**
 * Creates a bare uPlot for each recorded plot, and `__drawBare`, which draws the next points of each in every frame.
 * @returns the number of frames
 */
export function prepareBare(json: string): number {
	const recorded = JSON.parse(json) as RecordedPlot[];
	const plots = recorded.map(({ height, width }) => {
		const hidden = { show: false };
		const options = {
			width,
			height,
			padding: [2, 0, 2, 0],
			legend: hidden,
			cursor: hidden,
			scales: { x: { time: false } },
			axes: [hidden, {}],
			series: [{}, { stroke: "teal" }],
		};
		return new window.uPlot(options, [[], []], document.body);
	});
	window.__drawBare = async () => {
		for (let frame = 0; frame < recorded[0]!.drawings.length; frame++) {
			for (const [index, plot] of plots.entries()) {
				const { drawings } = recorded[index]!;
				const { data, fromMs, toMs } = drawings[frame % drawings.length]!;
				plot.batch(() => {
					plot.setData([data.x, ...data.ys], false);
					plot.setScale("x", { min: fromMs, max: toMs });
				});
			}
			await new Promise(requestAnimationFrame);
		}
	};
	return recorded[0]!.drawings.length;
}
