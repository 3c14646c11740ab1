// Data that Netsplit 1.1.0 wrote, with the features that the next version removed or merged. `database.sql` is the dump
// of its data folder, `classes.json` has the keys and what 1.1.0 reported, and `browsers.json` has the storage, files
// and links of an instructor and of the student Ben. None of them may be regenerated with a later version.
//
// - `graded` has a class list, both surveys, both kinds of homework with grades, and a lesson in progress with a slide
//   and a question of its own. Its 15-minute round at L1 has a bet, a crash prediction, a bookmark and rare faults.
// - `playing` is paused in a 20-minute round at L0, with one seed for all clusters and a plan of rare faults.
// - `closed` played a round with an oscillating clock. `empty` has not met.

import { restoreDataFolder } from '../restore-dump.ts'
import stored from './classes.json' with { type: 'json' }

export const createDataFolder = (): string =>
  restoreDataFolder(new URL('database.sql', import.meta.url), stored.stoppedAtMs)
