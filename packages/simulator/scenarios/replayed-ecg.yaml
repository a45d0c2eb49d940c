version: 1
title: Replayed ECG
description: Recorded electrocardiograms at their own rates, in a loop, with the attribution of their databases.
connectors:
  - id: replayed-ecg
    name: Recordings
    sensors:
      - id: replayed-mitdb-208
        name: MIT-BIH 208
        type: ecg
        attributes:
          - type: ecg
            generator: recording
            params: { recording: mitdb-208 }
      - id: replayed-edb-e0103
        name: European ST-T e0103
        type: ecg
        attributes:
          - type: ecg
            generator: recording
            params: { recording: edb-e0103 }
      - id: replayed-nstdb-118e12
        name: Noise stress 12 dB
        type: ecg
        attributes:
          - type: ecg
            generator: recording
            params: { recording: nstdb-118e12 }
      - id: replayed-nstdb-118e00
        name: Noise stress 0 dB
        type: ecg
        attributes:
          - type: ecg
            generator: recording
            params: { recording: nstdb-118e00 }
