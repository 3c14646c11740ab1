import type { Attack } from './attack.ts'
import { commands } from './rows/class/commands.ts'
import { elsewhere } from './rows/http/elsewhere.ts'
import { everythingAgain } from './rows/class/everything-again.ts'
import { floods } from './rows/socket/floods.ts'
import { formulas } from './rows/http/formulas.ts'
import { frames } from './rows/socket/frames.ts'
import { fullHouse } from './rows/class/full-house.ts'
import { guessing } from './rows/class/guessing.ts'
import { headers } from './rows/http/headers.ts'
import { hungUp } from './rows/http/hung-up.ts'
import { madeUpNames } from './rows/class/made-up-names.ts'
import { malformed } from './rows/socket/malformed.ts'
import { manyAnswers } from './rows/class/many-answers.ts'
import { lookAlikes } from './rows/seats/look-alikes.ts'
import { ranges } from './rows/http/ranges.ts'
import { metrics } from './rows/leaks/metrics.ts'
import { typedNames } from './rows/leaks/typed-names.ts'
import { nextRound } from './rows/leaks/next-round.ts'
import { pushedOut } from './rows/seats/pushed-out.ts'
import { slippingBack } from './rows/seats/slipping-back.ts'
import { ranks } from './rows/seats/ranks.ts'
import { manyInstructorViews } from './rows/greed/many-cockpits.ts'
import { comingBack } from './rows/greed/coming-back.ts'
import { slowRefusals } from './rows/greed/slow-refusals.ts'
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
import { readingAgain } from './rows/resources/reading-again.ts'
import { repeated } from './rows/class/repeated.ts'
import { secrets } from './rows/class/secrets.ts'
import { slowDownloads } from './rows/http/slow-downloads.ts'
import { slowReaders } from './rows/socket/slow-readers.ts'
import { texts } from './rows/http/texts.ts'
import { token } from './rows/class/token.ts'
import { unfoldingFrame } from './rows/socket/unfolding.ts'
import { muchWork } from './rows/work/much-work.ts'
import { othersWork } from './rows/work/others-work.ts'
import { ownMark } from './rows/work/own-mark.ts'
import { seatLink } from './rows/seats/seat-link.ts'
import { secondWindow } from './rows/seats/second-window.ts'

/**
 * The registry of attacks, one per file. `npm run attack` runs them in this order, and `npm test` runs all but the slow
 * ones.
 */
export const attacks: { readonly [name: string]: Attack } = {
  commands,
  elsewhere,
  'other-room': otherRoom,
  token,
  repeated,
  guessing,
  'made-up-names': madeUpNames,
  secrets,
  floods,
  'slow-readers': slowReaders,
  'slow-downloads': slowDownloads,
  'hung-up': hungUp,
  'full-house': fullHouse,
  'joined-once': joinedOnce,
  waking,
  'left-running': leftRunning,
  'full-disk': fullDisk,
  'reading-again': readingAgain,
  'many-answers': manyAnswers,
  'everything-again': everythingAgain,
  preflight,
  malformed,
  unfolding: unfoldingFrame,
  pollution,
  texts,
  'look-alikes': lookAlikes,
  ranges,
  metrics,
  'typed-names': typedNames,
  'next-round': nextRound,
  'pushed-out': pushedOut,
  'slipping-back': slippingBack,
  'seat-link': seatLink,
  'second-window': secondWindow,
  ranks,
  'others-work': othersWork,
  'own-mark': ownMark,
  'much-work': muchWork,
  'many-cockpits': manyInstructorViews,
  'coming-back': comingBack,
  'slow-refusals': slowRefusals,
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
