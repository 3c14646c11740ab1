import type { Attack } from './attack.ts'
import { commands } from './rows/class/commands.ts'
import { wrongTarget } from './rows/http/wrong-target.ts'
import { resyncFlood } from './rows/class/resync-flood.ts'
import { floods } from './rows/socket/floods.ts'
import { formulas } from './rows/http/formulas.ts'
import { frames } from './rows/socket/frames.ts'
import { classLimit } from './rows/class/class-limit.ts'
import { codeGuessing } from './rows/class/code-guessing.ts'
import { headers } from './rows/http/headers.ts'
import { abortedDownloads } from './rows/http/aborted-downloads.ts'
import { fakeNames } from './rows/class/fake-names.ts'
import { malformed } from './rows/socket/malformed.ts'
import { manyAnswers } from './rows/class/many-answers.ts'
import { lookAlikes } from './rows/seats/look-alikes.ts'
import { ranges } from './rows/http/ranges.ts'
import { metrics } from './rows/leaks/metrics.ts'
import { typedNames } from './rows/leaks/typed-names.ts'
import { nextRound } from './rows/leaks/next-round.ts'
import { pushedOut } from './rows/seats/pushed-out.ts'
import { rejoinRace } from './rows/seats/rejoin-race.ts'
import { coInstructor } from './rows/seats/co-instructor.ts'
import { manyInstructorViews } from './rows/greed/many-instructor-views.ts'
import { reconnectQuota } from './rows/greed/reconnect-quota.ts'
import { costlyRefusals } from './rows/greed/costly-refusals.ts'
import { fullReplay } from './rows/greed/full-replay.ts'
import { origins } from './rows/http/origins.ts'
import { otherRoom } from './rows/class/other-room.ts'
import { pages } from './rows/http/pages.ts'
import { paths } from './rows/http/paths.ts'
import { pollution } from './rows/socket/pollution.ts'
import { preflight } from './rows/socket/preflight.ts'
import { recordingsCli } from './rows/http/recordings-cli.ts'
import { recordingsPage } from './rows/http/recordings-page.ts'
import { fullDisk } from './rows/resources/full-disk.ts'
import { joinedOnce } from './rows/resources/joined-once.ts'
import { waking } from './rows/resources/waking.ts'
import { leftRunning } from './rows/resources/left-running.ts'
import { repeatedReads } from './rows/resources/repeated-reads.ts'
import { duplicateCommands } from './rows/class/duplicate-commands.ts'
import { secrets } from './rows/class/secrets.ts'
import { slowDownloads } from './rows/http/slow-downloads.ts'
import { slowReaders } from './rows/socket/slow-readers.ts'
import { controlCharacters } from './rows/http/control-characters.ts'
import { stolenToken } from './rows/class/stolen-token.ts'
import { expansionBomb } from './rows/socket/expansion-bomb.ts'
import { draftQuota } from './rows/work/draft-quota.ts'
import { othersWork } from './rows/work/others-work.ts'
import { selfGrading } from './rows/work/self-grading.ts'
import { seatLink } from './rows/seats/seat-link.ts'
import { secondWindow } from './rows/seats/second-window.ts'

/**
 * The registry of attacks, one per file. `npm run attack` runs them in this order, and `npm test` runs all but the slow
 * ones.
 */
export const attacks: { readonly [name: string]: Attack } = {
  commands,
  elsewhere: wrongTarget,
  'other-room': otherRoom,
  token: stolenToken,
  repeated: duplicateCommands,
  guessing: codeGuessing,
  'made-up-names': fakeNames,
  secrets,
  floods,
  'slow-readers': slowReaders,
  'slow-downloads': slowDownloads,
  'hung-up': abortedDownloads,
  'full-house': classLimit,
  'joined-once': joinedOnce,
  waking,
  'left-running': leftRunning,
  'full-disk': fullDisk,
  'reading-again': repeatedReads,
  'many-answers': manyAnswers,
  'everything-again': resyncFlood,
  preflight,
  malformed,
  unfolding: expansionBomb,
  pollution,
  texts: controlCharacters,
  'look-alikes': lookAlikes,
  ranges,
  metrics,
  'typed-names': typedNames,
  'next-round': nextRound,
  'pushed-out': pushedOut,
  'slipping-back': rejoinRace,
  'seat-link': seatLink,
  'second-window': secondWindow,
  ranks: coInstructor,
  'others-work': othersWork,
  'own-mark': selfGrading,
  'much-work': draftQuota,
  'many-cockpits': manyInstructorViews,
  'coming-back': reconnectQuota,
  'slow-refusals': costlyRefusals,
  'full-replay': fullReplay,
  formulas,
  paths,
  origins,
  headers,
  pages,
  'recordings-cli': recordingsCli,
  'recordings-page': recordingsPage,
  frames,
}
