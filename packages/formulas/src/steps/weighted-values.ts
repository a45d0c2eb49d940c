interface TreeNode {
	readonly value: number;
	readonly priority: number;
	count: number;
	weight: number;
	/** Weight of the node and of its descendants. */
	total: number;
	lower: TreeNode | null;
	higher: TreeNode | null;
}

const totalOf = (node: TreeNode | null): number => (node === null ? 0 : node.total);

function summed(node: TreeNode): TreeNode {
	node.total = totalOf(node.lower) + node.weight + totalOf(node.higher);
	return node;
}

/**
 * A sorted multiset of values with weights, as a treap (Seidel and Aragon 1996). Each operation takes expected
 * logarithmic time. Two heaps would not: one heavy value can move the median past all light ones.
 */
export class WeightedValues {
	#root: TreeNode | null = null;

	/** Adds a value, unless its weight is 0. */
	add(value: number, weight: number): void {
		if (weight > 0) this.#root = added(this.#root, value, weight);
	}

	/** Reverts a call of {@link add}. */
	remove(value: number, weight: number): void {
		if (weight > 0) this.#root = removed(this.#root!, value, weight);
	}

	/** Returns the lowest value at which the cumulative weight reaches `weight`: −Infinity up to 0, Infinity above the total. */
	valueAt(weight: number): number {
		if (weight <= 0) return Number.NEGATIVE_INFINITY;
		let found = Number.POSITIVE_INFINITY;
		let below = 0;
		for (let node = this.#root; node !== null;) {
			const through = below + totalOf(node.lower) + node.weight;
			if (through >= weight) {
				found = node.value;
				node = node.lower;
			} else {
				below = through;
				node = node.higher;
			}
		}
		return found;
	}
}

/** Priorities are random, so that no order of values unbalances the tree. They do not affect a result. */
const randomPriority = (): number => Math.floor(Math.random() * 2 ** 30);

function added(node: TreeNode | null, value: number, weight: number): TreeNode {
	if (node === null)
		return { value, priority: randomPriority(), count: 1, weight, total: weight, lower: null, higher: null };
	if (value === node.value) {
		node.count++;
		node.weight += weight;
		return summed(node);
	}
	if (value < node.value) {
		const child = added(node.lower, value, weight);
		const rises = child.priority > node.priority;
		node.lower = rises ? child.higher : child;
		if (!rises) return summed(node);
		child.higher = summed(node);
		return summed(child);
	}
	const child = added(node.higher, value, weight);
	const rises = child.priority > node.priority;
	node.higher = rises ? child.lower : child;
	if (!rises) return summed(node);
	child.lower = summed(node);
	return summed(child);
}

function removed(node: TreeNode, value: number, weight: number): TreeNode | null {
	if (value < node.value) {
		node.lower = removed(node.lower!, value, weight);
	} else if (value > node.value) {
		node.higher = removed(node.higher!, value, weight);
	} else {
		node.count--;
		node.weight -= weight;
	}
	return node.count === 0 ? joined(node.lower, node.higher) : summed(node);
}

function joined(lower: TreeNode | null, higher: TreeNode | null): TreeNode | null {
	if (lower === null || higher === null) return lower ?? higher;
	if (lower.priority > higher.priority) {
		lower.higher = joined(lower.higher, higher);
		return summed(lower);
	}
	higher.lower = joined(lower, higher.lower);
	return summed(higher);
}
