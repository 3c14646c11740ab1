// Data that Netsplit 2.0.1 wrote, when a challenge was still a round. `database.sql` is the dump of its data folder,
// and `classes.json` has the keys and what 2.0.1 reported. Neither may be regenerated with a later version.
//
// - `finished` is in the debrief of the challenge of `election`, and has a submitted homework round at help level L3.
// - `running` was stopped in the middle of that challenge.
// - `briefed` is in the briefing of the challenge of `replicated-log`, which has a start position.
//
// `graded-term.sql` is another data folder, with a round and graded homework. `graded-term.json` has the figures that
// the term table of 2.0.1 had for it, and the gradebook file that it wrote for `list`.

import { restoreDataFolder } from '../restore-dump.ts'
import gradedTerm from './graded-term.json' with { type: 'json' }
import stored from './classes.json' with { type: 'json' }

export const createDataFolder = (): string =>
  restoreDataFolder(new URL('database.sql', import.meta.url), stored.stoppedAtMs)

export const createGradedTermFolder = (): string =>
  restoreDataFolder(new URL('graded-term.sql', import.meta.url), gradedTerm.stoppedAtMs)
