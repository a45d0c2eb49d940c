import { expect, it } from "vitest";
import { BrowserStorage } from "../../api/browser-storage.ts";
import { UnsavedDrafts } from "./unsaved-drafts.ts";

function storage(stored: string | null = null): BrowserStorage {
	return new BrowserStorage(() => ({
		removeItem: () => {},
		getItem: () => stored,
		setItem: (_, value) => {
			stored = value;
		},
	}));
}

const draft = (name: string) => ({ name, text: `title: ${name}` });

it("restores an unsaved draft after a reload, until it is saved", () => {
	const tab = storage();
	new UnsavedDrafts(tab).keep("new", draft("cellar"));
	const again = new UnsavedDrafts(tab);
	expect(again.get("new")).toEqual(draft("cellar"));
	again.keep("new", undefined);
	expect(new UnsavedDrafts(tab).all).toEqual([]);
});

it("keeps five drafts and evicts the least recently changed", () => {
	const drafts = new UnsavedDrafts(storage());
	for (const name of ["a", "b", "c", "d", "e", "a", "f"]) drafts.keep(name, draft(name));
	expect(drafts.all.map(([edit]) => edit)).toEqual(["c", "d", "e", "a", "f"]);
});

it("starts without drafts if the stored data is invalid", () => {
	for (const stored of ["{", "{}", '[["a"],["b",{"name":1}],[3,{}]]']) {
		expect(new UnsavedDrafts(storage(stored)).all).toEqual([]);
	}
});
