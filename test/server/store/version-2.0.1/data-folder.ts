// Data that Netsplit 2.0.1 wrote, when a challenge was still a round. `database.sql` is the dump of its data folder,
// and `classes.json` has the keys and what 2.0.1 reported. Neither may be regenerated with a later version.
//
// - `finished` is in the debrief of the challenge of `election`, and has a submitted homework round at help level L3.
// - `running` was stopped in the middle of that challenge.
// - `briefed` is in the briefing of the challenge of `replicated-log`, which has a start position.

import { restoreDataFolder } from '../restore-dump.ts'
import stored from './classes.json' with { type: 'json' }

export const createDataFolder = (): string =>
  restoreDataFolder(new URL('database.sql', import.meta.url), stored.stoppedAtMs)
