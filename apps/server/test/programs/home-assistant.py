"""Runs Home Assistant without its frontend, and prints an admin's access token once it has started."""

import sys
from datetime import timedelta

from homeassistant import __main__ as cli
from homeassistant import bootstrap
from homeassistant.helpers.start import async_at_started

set_up = bootstrap.async_setup_hass


async def print_token(hass):
    user = await hass.auth.async_create_user("test", group_ids=["system-admin"])
    grant = await hass.auth.async_create_refresh_token(user, "http://localhost/", access_token_expiration=timedelta(days=1))
    print(f"started with the token {hass.auth.async_create_access_token(grant)}", flush=True)


async def set_up_with_token(config):
    hass = await set_up(config)
    async_at_started(hass, print_token)
    return hass


bootstrap.async_setup_hass = set_up_with_token
# A missing frontend would cause recovery mode.
bootstrap.DEFAULT_INTEGRATIONS.clear()
bootstrap.CRITICAL_INTEGRATIONS.clear()
sys.exit(cli.main())
