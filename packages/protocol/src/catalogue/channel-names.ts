/**
 * Unambiguous electrode names of the international 10–10 system. Names of one letter and a number (`F3`, `O1`) are
 * excluded, because they could equally mean the third fan or the first output.
 */
const ELECTRODE = /^(?:F[Pp]|AF|F[TC]|CP|TP|PO)(?:[zZ]|\d{1,2})$|^[FCPO][zZ]$|^(?:fp|af|tp)\d{1,2}$/;

/** Electrode names of one letter and a number. They count as electrodes only alongside other electrodes. */
const SHORT_ELECTRODE = /^[FCPOTA]\d{1,2}$/;

/** Unambiguous names of ECG leads. */
const LEAD = /^(?:I{2,3}|M?LI{1,3}|[aA]V[RLF]|MCL\d|[Ll]ead[ _-]?(?:I{1,3}|i{1,3}|[Vv]\d))$/;

/** Names of ECG leads that also denote a current, a voltage or an unnamed variable. */
const SHORT_LEAD = /^(?:i{1,3}|aV[RLF]|M?C?[LV]\d|V)$/i;

/** The words that name each waveform. The first matching row applies, so `ECG RESP` is a breathing signal. */
const WAVEFORMS: readonly (readonly [type: string, words: RegExp])[] = [
	["respiration", /\b(?:resp(?:iration|iratory)?|rsp|breath(?:ing)?|atmung)\b/],
	["eeg", /\beeg(?:bit)?\b/],
	["eog", /\beog\b/],
	["ecg", /\b(?:e[ck]g(?:bit)?|electrocardiogram)\b(?! emg)/],
	["emg", /\bemg(?:bit)?\b/],
	["ppg", /\b(?:ppg|bvp|(?:photo)?pleth(?:ysmogra(?:m|ph|phy))?|pulse ?wave(?:form)?)\b/],
	["eda", /\b(?:eda(?:bit)?|gsr|skin conductance)\b/],
];

/** Words that describe a channel of a waveform: its processing, number, lead, position, unit or amplifier. */
const QUALIFIERS =
	/\b(?:\d+|[acfopstv]|(?:fp|af|f[tc]|cp|tp|po|[fcpo])z?|i{1,3}|mlii|a?v[rlf]|[rl][al]|[mu] ?v|ch(?:annel)?|lead|raw|clean(?:ed)?|filt(?:ered)?|cal|bit(?:rev)?|signal|wave(?:form)?|samples?|left|right|red|green|ir|infrared|chest|thorax|abdomen|belt|finger|wrist)\b/g;

/** Words for a value that is computed from a signal or that describes it, such as `ECG_Rate` or `PPG quality`. */
const MEASURES =
	/\b(?:rate|hrv?|heartrate|bpm|rr|ibi|intervals?|peaks?|troughs?|onsets?|offsets?|beats?|quality|sqi|status|state|flags?|valid|artifacts?|off|range|gain|phase|amplitude|rvt|symmetry|tonic|phasic|resistance|alpha|beta|gamma|delta|theta|power|freq(?:uency)?|mean|avg|std|min|max|time(?:stamp)?|index|id|count(?:er)?|code|events?|markers?|trigger|label|battery|acc[a-z]*|gyro[a-z]*)\b/;

/** Words that identify a waveform only at 10 Hz or more. */
const FAST_WAVEFORMS: readonly (readonly [type: string, words: RegExp])[] = [
	[
		"ppg",
		/^(?:pulse?|cardiac)\b|^(?:raw )?(?:ir|infrared|red)(?: (?:infrared|led|raw|val|value|signal|data|channel))*$/,
	],
	[
		"emg",
		/\b(?:(?:bi|tri|quadri)ceps?|delt(?:oid)?|trapezius|pectoralis|carpi|flexor|extensor|tibialis|gastrocnemius|soleus|vastus|rectus|masseter|frontalis|corrugator|zygomaticus|muscle)\b(?! temp| oxy| force)/,
	],
	["respiration", /^(?:pzt|rip|chest belt|thor(?:ax)?|abdo(?:men)?|(?:nasal |air ?)flow)(?: res| \d+)?$/],
];

/** The words that name each slow quantity, and its units. The first matching row applies. */
const QUANTITIES: readonly (readonly [type: string, words: RegExp, unit: RegExp])[] = [
	["breathing_rate", /\b(?:resp|rsp|breath)[a-z]* ?(?:rate|per min)|^br$|atemfrequenz/, /pm|min/i],
	[
		"spo2",
		/\b(?:s[ap] ?[o0] ?2|(?:o 2|oxygen) (?:sat|level)|blood oxygen|de ox[iy]g|sauerstoffs)|^sp 02/,
		/%|percent/i,
	],
	[
		"heartrate",
		/^(?!.*\b(?:m(?:in|ax)(?:imum)?|low|high|rest(?:ing)?|music|[km]m|per hr)\b).*\b(?:hr|bpm|(?:heart|pulse|ecg|ppg) ?rates?|heart ?beats?|beats per minute|pulse?(?: \d| avg| average| mean| value)?$|^pr$|herzfrequenz|(?:puls|fre[cq]u[a-z]+) cardia[a-z]+)\b/,
		/bpm|min/i,
	],
	[
		"temperature",
		/\b(?:temp|temp[cf]|te?mperatur[aes]*|skt|celsius|fahrenheit)\b/,
		/^\W?[CFK]$|deg|cel|fahr/i,
	],
	[
		"humidity",
		/\b(?:hum[ie]d(?:it|ad)[a-z]*|humi?d?|rh(?! (?:[xyz]|force)\b)|umidade|(?:luft)?feucht[a-z]*)\b/,
		/%|percent|rh/i,
	],
	["pressure", /^pressure bmp|^baro/, /Pa|bar/],
];

/** Words for a value that describes a quantity, such as `HR confidence`. */
const DESCRIPTIONS =
	/\b(?:conf(?:idence)?|quality|accuracy|valid(?:ity)?|status|state|flags?|zones?|std|sd|mad|coeff?|dev|var[a-z]*|hrv|rr|ibi|rmssd|sdnn|delta|diff|change|err(?:or)?|offset|alarm|threshold|target|set(?:point)?|count|id|index|time(?:stamp)?|intervals?|abs(?:olute)?|ratio|voltage|adc|colou?r)\b/;

/** Maximum length of a channel name. Longer names are rejected without pattern matching. */
const MAX_NAME_LENGTH = 64;

/** Splits a name into lower-case words and numbers: `rawECG_V1` becomes `raw ecg v 1`. */
const wordsOf = (name: string): string =>
	(name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+/g) ?? []).join(" ").toLowerCase();

/** Returns the catalogue type name for a conventional channel name, or undefined if the name is not one. */
export function signalOfChannel(name: string): string | undefined {
	if (name.length > MAX_NAME_LENGTH) return undefined;
	if (ELECTRODE.test(name)) return "eeg";
	if (LEAD.test(name)) return "ecg";
	const words = wordsOf(name.replace(/^(raw)?(eeg|e[ckmo]g|ppg|eda)(?:lead)?/i, "$1 $2 "));
	const [type, pattern] = WAVEFORMS.find(([, each]) => each.test(words)) ?? [];
	const rest = pattern && words.split(pattern).join(" ").replace(QUALIFIERS, "");
	return rest?.trim() === "" ? type : undefined;
}

/**
 * Guesses the catalogue type name of a recorded signal. It accepts more names than {@link signalOfChannel}, because an
 * import reports its guesses and the user can correct them.
 *
 * @param hasLeads whether the recording has a signal for which {@link isEcgLead} is true
 */
export function guessSignalType(
	{ name, rateHz, unit }: { name: string; unit: string | null; rateHz: number | null },
	hasLeads = false,
): string | undefined {
	const bare = name.slice(0, MAX_NAME_LENGTH).replace(/^\W+|\W+$|^(?:[a-z_]+\.){3,}/g, "");
	// The amplitude of breathing or of an EMG is an envelope, but that of an ECG is the signal itself.
	const words = wordsOf(bare).replace(/^(e[ck]g|ppg) amplitude$/, "$1");
	const isFast = (rateHz ?? 0) >= 10;
	const named = signalOfChannel(bare) ?? WAVEFORMS.find(([, each]) => each.test(words))?.[0];
	const quantity = DESCRIPTIONS.test(words)
		? undefined
		: QUANTITIES.find(([, each, units]) => each.test(words) && (unit === null || units.test(unit)))?.[0];
	if (/^(?:bpm|rpm|pm|\w*\/min)$/i.test(unit ?? ""))
		return named === "respiration" ? "breathing_rate" : quantity;
	if (MEASURES.test(words)) return quantity;
	const isLead = SHORT_LEAD.test(bare) && (hasLeads || (isFast && /^[muµ]V$/.test(unit ?? "")));
	if (isLead || (named === undefined && /^exg \d ch/.test(words))) return "ecg";
	if (named === undefined && /^[uµμ]S$/.test(unit ?? "") && /conduct|^scl?$/.test(words)) return "eda";
	return named ?? FAST_WAVEFORMS.find(([, each]) => isFast && each.test(words))?.[0] ?? quantity;
}

/** Returns whether a name unambiguously denotes an ECG lead, such as `II` or `aVR`. */
export const isEcgLead = (name: string): boolean => LEAD.test(name);

/** Returns whether a name denotes an electrode if other EEG electrodes are present, such as `F3` alongside `AF3`. */
export function isShortElectrode(name: string): boolean {
	return SHORT_ELECTRODE.test(name);
}
