"""Streams samples to a Sensocto server, watches live values and reads the history into pandas."""

from ._client import Client
from ._commands import Control
from ._common import SensoctoError
from ._outbox import Counts
from ._rooms import Room, Session, Sharing
from ._sensor import Attribute, Sensor
from ._watch import Sample

__all__ = ["Attribute", "Client", "Control", "Counts", "Room", "Sample", "SensoctoError", "Sensor", "Session", "Sharing"]
