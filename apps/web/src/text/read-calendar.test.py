"""Reads an iCalendar file from stdin with icalendar and dateutil, and prints its events as JSON.

The times come from the file's own VTIMEZONE, not from the machine's time zone database.
"""

import io
import json
import sys
from datetime import UTC

from dateutil import rrule, tz
from icalendar import Calendar

calendar = Calendar.from_ical(sys.stdin.buffer.read())
zones = tz.tzical(io.StringIO(calendar.walk("VTIMEZONE")[0].to_ical().decode()))


def describe(event):
    start = event["DTSTART"].dt.replace(tzinfo=zones.get(event["DTSTART"].params["TZID"]))
    starts = rrule.rrulestr(event["RRULE"].to_ical().decode(), dtstart=start)[: int(sys.argv[1])]
    return {
        "start": start.astimezone(UTC).isoformat(),
        "starts": [each.astimezone(UTC).isoformat() for each in starts],
        "seconds": event["DURATION"].dt.total_seconds(),
        "title": event["SUMMARY"],
        "description": event["DESCRIPTION"],
        "url": event["URL"],
        "alerts": [alarm["TRIGGER"].dt.total_seconds() for alarm in event.walk("VALARM")],
        "errors": event.errors,
    }


print(json.dumps([describe(event) for event in calendar.walk("VEVENT")]))
