/** Spare capacity, as a share of the rows. With it, each row is moved a constant number of times on average. */
const SPARE = 0.5;

/** A queue of rows in contiguous columns. The rows are at the indexes from `start` up to `end`. */
export class RowBuffer {
	times: Float64Array = new Float64Array(0);
	values: Float64Array = new Float64Array(0);
	start = 0;
	end = 0;

	get size(): number {
		return this.end - this.start;
	}

	/** Makes room for `count` rows after `end`. It may move the rows and replace the columns. */
	reserve(count: number): void {
		if (this.end + count <= this.times.length) return;
		const needed = this.size + count;
		const hasRoom = needed + (SPARE / 2) * this.size <= this.times.length;
		this.moveTo(hasRoom ? this.times.length : Math.ceil(needed * (1 + SPARE)));
	}

	/** Appends the first `count` rows of two columns. */
	append(times: Float64Array, values: Float64Array, count: number): void {
		this.reserve(count);
		this.times.set(times.subarray(0, count), this.end);
		this.values.set(values.subarray(0, count), this.end);
		this.end += count;
	}

	/** Moves the rows to the start of columns with this capacity. */
	protected moveTo(capacity: number): void {
		this.times = this.moved(this.times, capacity);
		this.values = this.moved(this.values, capacity);
		this.end = this.size;
		this.start = 0;
	}

	protected moved(column: Float64Array, capacity: number): Float64Array {
		if (capacity === column.length) return column.copyWithin(0, this.start, this.end);
		const larger = new Float64Array(capacity);
		larger.set(column.subarray(this.start, this.end));
		return larger;
	}
}
