import { isKnownUnit } from "@sensocto/formats";
import { unitSymbol } from "@sensocto/protocol";

/** Units that the platform cannot convert, or knows under another meaning, as `symbol=spelling,spelling`. */
const ROWS = [
	"%=%rh,rh,rh%,percent in=inch,inches Ω=ohm,ohms kΩ=kohm,kohms,kΩ lux=lx,lux mbar=mbar,mb rpm ppm ppb NTU=ntu",
	"bytes=byte,bytes fps dB=db dBA=dba dBm=dbm kHz=khz A=amp,amps,ampere W=watt,watts L=liter,liters,litre,litres",
	"°/s=degrees/second,degrees/s,deg/sec,degrees/sec rad/s=radians/s,rad/sec µg/m³=ug/m3,ug/m^3,µg/m3,ug/m³ atm oz",
	"g/m³=g/m3,g/m^3 mg/m³=mg/m3,mg/m^3 L/min=l/min,l/m L/h=l/h,l/hour mL=ml mL/s=ml/s,ml/sec µS/cm=us/cm mS/cm=ms/cm",
	"W/m²=w/m2,w/m^2 mW/cm²=mw/cm2,mw/cm^2 µW/cm²=uw/cm2,uw/cm^2 km/h=kmph mm/s cm/s mg/L=mg/l °C=centigrade",
];

const SPELLINGS = new Map(
	ROWS.flatMap((row) => row.split(" ")).flatMap((each) => {
		const [symbol = "", spellings = symbol] = each.split("=");
		return spellings.split(",").map((spelling) => [spelling.toLowerCase(), symbol] as const);
	}),
);

/** Units in which case matters: mW is not MW. */
const PREFIXED = /^(?:[nµumkM]?(?:A|Ah|W|Wh|VA|Ω|N|J|Hz)|[pnµu]F|[kKMG]B|kV)$/;

/** Returns the usual symbol of a unit, or undefined if the text is not one. */
export function printedUnit(printed: string): string | undefined {
	const text = printed.trim().normalize("NFC").replace("μ", "µ");
	const scale = /^(?:deg(?:rees?)?[ .]?|[°º˚*'] ?)(?:(c)(?:elsius)?|f(?:ahrenheit)?)$/i.exec(text);
	if (scale !== null) return scale[1] === undefined ? "°F" : "°C";
	if (PREFIXED.test(text)) return text.replace(/^u/, "µ");
	const listed = SPELLINGS.get(text.toLowerCase().replace(" ", ""));
	if (listed !== undefined) return listed;
	return isKnownUnit(text) ? unitSymbol(text) : undefined;
}

/** Separates a unit in brackets from a label, as in `Accel (m/s^2) X`, or a final one, as in `Distance in cm`. */
export function splitLabel(label: string): { name: string; unit: string | undefined } {
	for (const match of label.matchAll(/ ?[([]([^()[\]]+)[)\]]| in ([^ ']+(?: [CF])?)(?:'s)?$/g)) {
		const unit = printedUnit(match[1] ?? match[2] ?? "");
		if (unit !== undefined) return { name: label.replace(match[0], "").trim(), unit };
	}
	return { name: label, unit: undefined };
}
