#!/usr/bin/env node
// The `netsplit` program. It imports the command line only after the version check, because an old Node would fail to
// parse it.
import './infra/node-version.js'

void import('./cli.ts')
