import { isEntityLine, type Point, type Readings, seriesOf } from "@sensocto/formats/messages";

/** The units between which an entity of Home Assistant can be switched, by quantity. */
const ALTERNATIVES = [
	"°C °F K",
	"mW W kW MW",
	"Wh kWh MWh kJ MJ GJ",
	"mV V",
	"mA A",
	"Pa hPa kPa mbar cbar bar mmHg inHg psi",
	"m/s km/h mph kn ft/s",
	"mm/h in/h mm/d in/d",
	"mm cm m km in ft yd mi",
	"mL L m³ ft³ gal",
	"L/min m³/h ft³/min gal/min",
	"mg g kg oz lb",
	"ms s min h d",
	"B kB MB GB TB KiB MiB GiB TiB",
	"kbit/s Mbit/s kB/s MB/s KiB/s MiB/s",
	"mg/dL mmol/L",
].map((units) => units.split(" "));

/**
 * Returns the id of the sensor that an entity has fed in another unit, which Home Assistant uses as the measurement. A sensor
 * whose unit the owner has set does not count, because that setting would apply to the new numbers too.
 */
export function sensorInOtherUnit(point: Point, message: Readings): string | undefined {
	const units = isEntityLine(point)
		? ALTERNATIVES.find((each) => each.includes(point.measurement))
		: undefined;
	const idIn = (measurement: string): string => seriesOf({ ...point, measurement }).join("/");
	// An imported sensor has values, but no recipe yet.
	if (units === undefined || message.known(idIn(point.measurement), "value") !== undefined) return undefined;
	for (const unit of units) {
		const id = idIn(unit);
		if (message.known(id, "value")?.unit === unit && !message.sensor(id).hasOwnUnit("value")) return id;
	}
	return undefined;
}
