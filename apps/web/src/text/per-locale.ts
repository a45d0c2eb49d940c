import { reader } from "./reader.ts";

/**
 * Caches a value for the user's locale and recreates it when the locale changes.
 *
 * Creating an `Intl` formatter takes a few hundred times as long as using it.
 */
export function perLocale<Made>(make: (locale: string) => Made): () => Made {
	let cached: { locale: string; made: Made } | undefined;
	return () => {
		const { locale } = reader();
		if (cached?.locale !== locale) cached = { locale, made: make(locale) };
		return cached.made;
	};
}
