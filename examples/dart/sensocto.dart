/// A Sensocto client for Dart and Flutter (except on the web). It needs no packages, so copy this file into your app.
library;

import 'dart:async';
import 'dart:collection';
import 'dart:convert';
import 'dart:io';
import 'dart:math';

const _batchSamples = 500;
const _batchChars = 1000000;
const _batchesInFlight = 8;
const _timeout = Duration(seconds: 30);

/// Error codes after which a request can be repeated.
const _temporary = {
  'connection_crashed',
  'internal',
  'rate_limited',
  'sensor_unavailable',
  'server_shutdown',
  'storage_unavailable',
  'unavailable',
};

/// Error codes that blame the samples of a batch.
const _invalid = {'invalid_batch', 'invalid_payload', 'payload_too_large', 'too_many_attributes'};

final _random = Random.secure();

/// Waits up to 10 s. Jitter keeps the clients of a restarted server from returning together.
Future<void> _backOff(int attempt) {
  final ms = min(10000, 100 << min(attempt, 7));
  return Future.delayed(Duration(milliseconds: ms ~/ 2 + _random.nextInt(ms ~/ 2)));
}

/// The server rejected a request. The codes are listed in docs/errors.md.
class SensoctoException implements Exception {
  SensoctoException(this.code, this.message);

  final String code;
  final String message;

  @override
  String toString() => '$message ($code)';
}

/// Sends a sensor's samples so that each is stored exactly once, at the pace that the server requests.
class SensorStream {
  /// [attributes] has optional metadata, such as `{'ecg': {'sampling_rate': 250, 'unit': 'mV'}}`.
  SensorStream(
    this.server,
    this.sensorId, {
    this.token = '',
    this.attributes = const {},
    this.provenance = 'real',
    this.bufferSamples = 10000,
    this.onStatus = print,
  });

  final Uri server;
  final String sensorId;
  final String token;
  final Map<String, Map<String, Object>> attributes;
  final String provenance;

  /// Maximum number of unsent samples. The oldest are dropped first.
  final int bufferSamples;

  /// Receives a description of each change of pace and of each problem.
  final void Function(String) onStatus;

  /// The numbers of samples that were stored, that did not fit into the buffer, and that the server found invalid.
  int stored = 0, dropped = 0, rejected = 0;

  final _session = base64Url.encode(List.generate(12, (_) => _random.nextInt(256)));
  final _samples = Queue<String>();
  final _events = Queue<String>();

  /// Unconfirmed batches. The first has the number `_lastSeq + 1`.
  final _batches = <List<String>>[];
  int _lastSeq = 0;
  int _reportedDrops = 0;
  bool _isFinishing = false;

  WebSocket? _socket;
  Timer? _window;
  int _windowMs = 0;
  bool _isPaused = false;

  /// The number of samples whose batch window has ended.
  int _dueSamples = 0;

  bool get _isDone => _isFinishing && _samples.isEmpty && _events.isEmpty && _batches.isEmpty;

  /// Buffers a JSON value. A sample with an [event], such as `press`, is sent immediately, even during a pause.
  void record(String attribute, Object? value, {DateTime? time, String? event}) {
    if (_isFinishing) throw StateError('$sensorId has finished');
    final measurement = {
      'attribute_id': attribute,
      'payload': value is double && !value.isFinite ? null : value,
      'timestamp': (time ?? DateTime.now()).microsecondsSinceEpoch / 1000,
      if (event != null) 'event': event,
    };
    final text = jsonEncode(measurement);
    if (utf8.encode(text).length > 256 * 1024) throw ArgumentError('a sample of $attribute exceeds 256 KiB');
    (event == null ? _samples : _events).add(text);
    if (_samples.length + _events.length > bufferSamples) {
      (_samples.isEmpty ? _events : _samples).removeFirst();
      dropped++;
    }
    _sendDue();
  }

  /// Ends the recording. [run] completes when the remaining samples are stored.
  void finish() {
    _isFinishing = true;
    _sendDue();
  }

  /// Connects, and reconnects as needed. Throws a [SensoctoException] if the server rejects the sensor for good.
  Future<void> run() async {
    for (var attempt = 0; !_isDone; attempt++) {
      final before = stored;
      try {
        await _connect();
      } on Exception catch (error) {
        if (error is SensoctoException && !_temporary.contains(error.code)) rethrow;
        onStatus('not connected: $error');
      }
      if (stored > before) attempt = 0;
      if (!_isDone) await _backOff(attempt);
    }
  }

  Future<void> _connect() async {
    final scheme = server.isScheme('https') ? 'wss' : 'ws';
    final url = server.replace(scheme: scheme, path: '/socket/websocket', query: 'vsn=2.0.0');
    final socket = await WebSocket.connect('$url').timeout(_timeout);
    // Pings serve as heartbeats, and detect a dead connection.
    socket.pingInterval = const Duration(seconds: 20);
    _socket = socket;
    try {
      final parameters = {
        'bearer_token': token,
        'session': _session,
        'attributes': attributes,
        'provenance': provenance,
        'connector_type': 'native',
      };
      _push('join', 'phx_join', jsonEncode(parameters));
      await for (final frame in socket) {
        final [_, ref, _, event, payload] = jsonDecode(frame as String) as List<dynamic>;
        _receive(ref, event as String, payload as Map<String, dynamic>);
      }
      if (!_isDone) onStatus('not connected: the connection closed with code ${socket.closeCode}');
    } finally {
      _socket = null;
      _window?.cancel();
      _window = null;
      socket.pingInterval = null; // Its timer would keep a command-line program running.
      unawaited(socket.close());
    }
  }

  void _receive(Object? ref, String event, Map<String, dynamic> payload) {
    if (event == 'backpressure_config') {
      _configure(payload['recommended_batch_window'] as int, payload['paused'] as bool);
    } else if ((event == 'phx_error' || event == 'phx_close') && !_isDone) {
      throw SensoctoException('sensor_unavailable', 'The server closed the channel.');
    } else if (event == 'phx_reply') {
      final response = payload['response'] as Map<String, dynamic>;
      if (payload['status'] != 'ok') {
        _refused(ref, response);
      } else if (ref == 'join') {
        _acknowledge(response['last_seq'] as int);
        _lastSeq = response['last_seq'] as int;
        _resend(0);
      } else if (ref is int) {
        _acknowledge(response['seq'] as int);
      }
    }
    _sendDue();
  }

  void _configure(int windowMs, bool isPaused) {
    if (_window != null && windowMs == _windowMs && isPaused == _isPaused) return;
    onStatus(isPaused ? 'paused' : 'sending every $windowMs ms');
    // After a pause, even a count of 0 is reported, so that the server does not estimate a loss.
    if (_isPaused && !isPaused) _reportDrops();
    _windowMs = windowMs;
    _isPaused = isPaused;
    _dueSamples = _samples.length;
    _window?.cancel();
    _window = Timer.periodic(Duration(milliseconds: windowMs), (_) {
      _dueSamples = _samples.length;
      _sendDue();
    });
  }

  void _refused(Object? ref, Map<String, dynamic> response) {
    final error = SensoctoException(response['reason'] as String, '${response['message']}');
    // The batches after an invalid one are out of order, and have been resent with it.
    if (error.code == 'batch_out_of_order') return;
    if (ref is! int || !_invalid.contains(error.code)) throw error;
    final index = ref - _lastSeq - 1;
    final batch = _batches.removeAt(index);
    final invalid = {for (final each in response['refused'] as List<dynamic>? ?? []) each['index']};
    final valid = [
      for (final (position, sample) in batch.indexed)
        if (!invalid.contains(position) && batch.length > 1) sample,
    ];
    if (valid.length == batch.length) {
      // The server has not named the invalid sample, so halving the batch must find it.
      _batches.insertAll(index, [batch.sublist(0, batch.length ~/ 2), batch.sublist(batch.length ~/ 2)]);
    } else {
      rejected += batch.length - valid.length;
      onStatus('rejected: $error');
      if (valid.isNotEmpty) _batches.insert(index, valid);
    }
    _resend(index);
  }

  void _acknowledge(int seq) {
    for (; _batches.isNotEmpty && _lastSeq < seq; _lastSeq++) {
      stored += _batches.removeAt(0).length;
    }
  }

  void _sendDue() {
    if (_window == null) return;
    if (!_isPaused && dropped > _reportedDrops) _reportDrops();
    while (_batches.length < _batchesInFlight) {
      final isDue = _isFinishing || _dueSamples > 0 || _samples.length >= min(_batchSamples, bufferSamples / 2);
      final source = _events.isNotEmpty || _isPaused || !isDue ? _events : _samples;
      if (source.isEmpty) break;
      final batch = <String>[];
      for (var chars = 0; source.isNotEmpty && batch.length < _batchSamples && chars < _batchChars;) {
        batch.add(source.removeFirst());
        chars += batch.last.length;
      }
      if (source == _samples) _dueSamples -= batch.length;
      _batches.add(batch);
      _resend(_batches.length - 1);
    }
    if (_isDone) {
      _window?.cancel();
      _window = null;
      _push(null, 'phx_leave', '{}');
      unawaited(_socket?.close());
    }
  }

  /// Sends the batches from an index onwards.
  void _resend(int from) {
    for (var index = from; index < _batches.length; index++) {
      final seq = _lastSeq + 1 + index;
      _push(seq, 'measurements_batch', '{"seq":$seq,"measurements":[${_batches[index].join(',')}]}');
    }
  }

  void _reportDrops() {
    _push(null, 'samples_dropped', '{"count":${dropped - _reportedDrops}}');
    _reportedDrops = dropped;
  }

  void _push(Object? ref, String event, String payloadJson) {
    if (_socket?.readyState != WebSocket.open) return;
    _socket!.add('["join",${jsonEncode(ref)},${jsonEncode('sensor:$sensorId')},"$event",$payloadJson]');
  }
}

/// Yields a sensor's last values and then its live samples, as described in docs/live-values.md.
///
/// It reconnects as needed, and then starts with the last values again. Use it with a `StreamBuilder`.
Stream<Map<String, dynamic>> watch(Uri server, String sensorId, {String token = ''}) {
  final url = server.replace(path: '/api/stream', queryParameters: {'sensors': sensorId});
  final client = HttpClient()..connectionTimeout = _timeout;
  // Unlike a generator function, a controller can be cancelled while no samples arrive.
  final samples = StreamController<Map<String, dynamic>>(onCancel: () => client.close(force: true));
  samples.onListen = () async {
    for (var attempt = 0; samples.hasListener; attempt++) {
      try {
        final request = await client.getUrl(url);
        if (token.isNotEmpty) request.headers.set('Authorization', 'Bearer $token');
        final response = await request.close().timeout(_timeout);
        if (response.statusCode >= 500) throw HttpException('status ${response.statusCode}');
        await for (final line in response.timeout(_timeout).transform(utf8.decoder).transform(const LineSplitter())) {
          if (line.isEmpty) continue; // Empty lines keep the connection open.
          final record = jsonDecode(line) as Map<String, dynamic>;
          if (record case {'error': String code, 'message': String message}) throw SensoctoException(code, message);
          attempt = 0;
          samples.add(record);
        }
      } on Exception catch (error) {
        if (error is SensoctoException && !_temporary.contains(error.code)) {
          samples.addError(error);
          return samples.close();
        }
      }
      if (samples.hasListener) await _backOff(attempt);
    }
  };
  return samples.stream;
}
