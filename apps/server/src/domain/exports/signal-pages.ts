import type { ExportedSignal, SamplePage } from "@sensocto/formats";
import type { Blocking } from "../../infrastructure/threads.ts";

/** A signal without its reader, which can be copied to a thread. */
export type SignalInfo = Omit<ExportedSignal, "read"> & { readonly index: number };

/** The call with which a thread reads the pages of signals. It returns undefined after the last page. */
export type PageCalls = {
	readonly page: (index: number, isFirst: boolean) => Promise<SamplePage | undefined>;
};

/** Prepares stored signals for a thread. A signal's next page is read while the thread works on the last. */
export function servePages(signals: readonly ExportedSignal[]): [SignalInfo[], PageCalls] {
	const cursors: { pages: AsyncIterator<SamplePage>; next?: Promise<IteratorResult<SamplePage>> }[] = [];
	const page: PageCalls["page"] = async (index, isFirst) => {
		if (isFirst) cursors[index] = { pages: signals[index]!.read()[Symbol.asyncIterator]() };
		const cursor = cursors[index]!;
		const { value } = await (cursor.next ?? cursor.pages.next());
		cursor.next = cursor.pages.next();
		cursor.next.catch(() => {}); // The thread may stop before it needs this page.
		return value;
	};
	return [signals.map(({ read: _, ...info }, index) => ({ ...info, index })), { page }];
}

/** Restores a signal in the thread. */
export function withPages(info: SignalInfo, { page }: PageCalls | Blocking<PageCalls>): ExportedSignal {
	async function* read(): AsyncGenerator<SamplePage> {
		for (let each = await page(info.index, true); each !== undefined; each = await page(info.index, false))
			yield each;
	}
	return { ...info, read };
}
