/// Streams a simulated sine wave at 100 Hz, or prints a sensor's live values.
///
///     dart main.dart stream http://127.0.0.1:4000 dart-sine 1000
///     dart main.dart watch http://127.0.0.1:4000 dart-sine
///
/// Set SENSOCTO_TOKEN if the server requires authentication.
library;

import 'dart:async';
import 'dart:io';
import 'dart:math';

import 'sensocto.dart';

final token = Platform.environment['SENSOCTO_TOKEN'] ?? '';

Future<void> main(List<String> arguments) async {
  try {
    switch (arguments) {
      case ['stream', final url, final sensorId, final count]:
        await streamSine(Uri.parse(url), sensorId, int.parse(count));
      case ['watch', final url, final sensorId]:
        await for (final sample in watch(Uri.parse(url), sensorId, token: token)) {
          print('${sample['attribute_id']} ${sample['value']}');
        }
      default:
        stderr.writeln('usage: main.dart stream URL SENSOR SAMPLES | watch URL SENSOR');
        exitCode = 2;
    }
  } on SensoctoException catch (error) {
    stderr.writeln(error);
    exitCode = 1;
  }
}

Future<void> streamSine(Uri server, String sensorId, int count) async {
  final attributes = {
    'sine': {'attribute_type': 'numeric', 'sampling_rate': 100},
  };
  final sensor = SensorStream(server, sensorId, token: token, attributes: attributes, provenance: 'simulated');
  final start = DateTime.now();
  var n = 0;
  // An app calls `record` from its sensor or Bluetooth callback instead.
  final sampler = Timer.periodic(const Duration(milliseconds: 10), (timer) {
    for (; n < min(timer.tick, count); n++) {
      sensor.record('sine', sin(2 * pi * n / 100), time: start.add(Duration(milliseconds: 10 * n)));
    }
    if (n == count) sensor.finish();
  });
  await sensor.run().whenComplete(sampler.cancel);
  print('${sensor.stored} samples stored, ${sensor.dropped + sensor.rejected} lost');
}
