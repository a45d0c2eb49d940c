// Prints a counter and a constant, as the example sketch of a sensor library would.
#include <Arduino.h>

long count = 0;

void setup() {
	Serial.begin(115200);
	Serial.println();
	Serial.println("Sensor 3 found at address 0x76");
}

void loop() {
	Serial.print("Count: ");
	Serial.print(count++);
	Serial.print("  Temperature = ");
	Serial.print(21.5);
	Serial.println(" *C");
	delay(20);
}
