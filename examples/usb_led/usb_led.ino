// Switches the built-in LED of an Arduino on a USB cable; see docs/boards.md.

#include <Arduino.h>

void setup() {
  Serial.begin(115200);
  pinMode(LED_BUILTIN, OUTPUT);
}

void loop() {
  while (Serial.available()) {
    String line = Serial.readStringUntil('\n');
    if (line.startsWith("LED=")) digitalWrite(LED_BUILTIN, line.substring(4).toInt());
  }
  // The printed state confirms the command.
  Serial.print("LED: ");
  Serial.println(digitalRead(LED_BUILTIN));
  delay(100);
}
