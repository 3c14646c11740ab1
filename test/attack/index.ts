import type { Attack } from './attack.ts'
import { commands } from './cases/class/commands.ts'
import { wrongTarget } from './cases/http/wrong-target.ts'
import { resyncFlood } from './cases/class/resync-flood.ts'
import { floods } from './cases/socket/floods.ts'
import { frames } from './cases/socket/frames.ts'
import { strangerOpensClass } from './cases/class/stranger-opens-class.ts'
import { classLimit } from './cases/class/class-limit.ts'
import { codeGuessing } from './cases/class/code-guessing.ts'
import { headers } from './cases/http/headers.ts'
import { abortedDownloads } from './cases/http/aborted-downloads.ts'
import { draftingNames, fakeNames } from './cases/class/fake-names.ts'
import { malformed } from './cases/socket/malformed.ts'
import { manyAnswers } from './cases/class/many-answers.ts'
import { lookAlikes } from './cases/seats/look-alikes.ts'
import { ranges } from './cases/http/ranges.ts'
import { metrics } from './cases/leaks/metrics.ts'
import { typedNames } from './cases/leaks/typed-names.ts'
import { winningSetting } from './cases/leaks/winning-setting.ts'
import { nextRound } from './cases/leaks/next-round.ts'
import { pushedOut } from './cases/seats/pushed-out.ts'
import { rejoinRace } from './cases/seats/rejoin-race.ts'
import { coInstructor } from './cases/seats/co-instructor.ts'
import { manyInstructorViews } from './cases/quotas/many-instructor-views.ts'
import { reconnectQuota } from './cases/quotas/reconnect-quota.ts'
import { costlyRefusals } from './cases/quotas/costly-refusals.ts'
import { fullReplay } from './cases/quotas/full-replay.ts'
import { publicLink } from './cases/http/public-link.ts'
import { hostileInput } from './cases/http/hostile-input.ts'
import { origins } from './cases/http/origins.ts'
import { otherRoom } from './cases/class/other-room.ts'
import { pages } from './cases/http/pages.ts'
import { paths } from './cases/http/paths.ts'
import { pollution } from './cases/socket/pollution.ts'
import { preflight } from './cases/socket/preflight.ts'
import { recordingsCli } from './cases/http/recordings-cli.ts'
import { recordingsPage } from './cases/http/recordings-page.ts'
import { joinedOnce } from './cases/resources/joined-once.ts'
import { waking } from './cases/resources/waking.ts'
import { leftRunning } from './cases/resources/left-running.ts'
import { repeatedReads } from './cases/resources/repeated-reads.ts'
import { duplicateCommands } from './cases/class/duplicate-commands.ts'
import { secrets } from './cases/class/secrets.ts'
import { slowDownloads } from './cases/http/slow-downloads.ts'
import { slowReaders } from './cases/socket/slow-readers.ts'
import { controlCharacters } from './cases/http/control-characters.ts'
import { stolenToken } from './cases/class/stolen-token.ts'
import { expansionBomb } from './cases/socket/expansion-bomb.ts'
import { borrowedName } from './cases/work/borrowed-name.ts'
import { draftQuota } from './cases/work/draft-quota.ts'
import { floodedClass } from './cases/work/flooded-class.ts'
import { lockedOut } from './cases/work/locked-out.ts'
import { othersWork } from './cases/work/others-work.ts'
import { addressBar } from './cases/leaks/address-bar.ts'
import { leakedLinks, leakedMerge, leakedShare } from './cases/work/leaked-links.ts'
import { clearClaim, mergedClaim } from './cases/work/merged-claim.ts'
import { replacedToken } from './cases/work/replaced-token.ts'
import { sharedQuota } from './cases/work/shared-quota.ts'
import { skippedQuestions } from './cases/work/skipped-questions.ts'
import { tableNumber } from './cases/seats/table-number.ts'
import { takenSeat } from './cases/seats/taken-seat.ts'
import { lateJoin } from './cases/seats/late-join.ts'
import { sharedTraitor } from './cases/leaks/shared-traitor.ts'
import { dataFiles } from './cases/leaks/data-files.ts'
import { costlyNames } from './cases/loop/costly-names.ts'
import { withdrawnHomework } from './cases/work/withdrawn-homework.ts'
import { lockedClass, fullReplayQueue } from './cases/work/nicknames.ts'
import { selfGrading } from './cases/work/self-grading.ts'
import { seatLink } from './cases/seats/seat-link.ts'
import { parallelRequests } from './cases/quotas/parallel-requests.ts'
import { homeworkLockout } from './cases/work/homework-lockout.ts'
import { secondWindow } from './cases/seats/second-window.ts'
import { fastFullClass, largePlan } from './cases/loop/busy-class.ts'
import { fullRosterPages, fullRosterRequests } from './cases/loop/full-roster.ts'
import { costlyHomework, moveBurst } from './cases/loop/homework-codes.ts'

/**
 * The registry of attacks, one per file. `npm run attack` runs them in this order, and the integration tier runs all
 * but the slow ones.
 */
export const attacks: { readonly [name: string]: Attack } = {
  commands,
  elsewhere: wrongTarget,
  'other-room': otherRoom,
  token: stolenToken,
  repeated: duplicateCommands,
  guessing: codeGuessing,
  'parallel-requests': parallelRequests,
  'homework-lockout': homeworkLockout,
  'made-up-names': fakeNames,
  'drafting-names': draftingNames,
  'flooded-class': floodedClass,
  secrets,
  floods,
  'slow-readers': slowReaders,
  'slow-downloads': slowDownloads,
  'hung-up': abortedDownloads,
  'full-house': classLimit,
  'stranger-opens-class': strangerOpensClass,
  'joined-once': joinedOnce,
  waking,
  'left-running': leftRunning,
  'reading-again': repeatedReads,
  'many-answers': manyAnswers,
  'winning-setting': winningSetting,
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
  'shared-traitor': sharedTraitor,
  'data-files': dataFiles,
  'pushed-out': pushedOut,
  'taken-seat': takenSeat,
  'table-number': tableNumber,
  'late-join': lateJoin,
  'slipping-back': rejoinRace,
  'seat-link': seatLink,
  'second-window': secondWindow,
  ranks: coInstructor,
  'locked-out': lockedOut,
  'borrowed-name': borrowedName,
  'others-work': othersWork,
  'own-mark': selfGrading,
  'replaced-token': replacedToken,
  'withdrawn-homework': withdrawnHomework,
  'clear-claim': clearClaim,
  'merged-claim': mergedClaim,
  'leaked-links': leakedLinks,
  'leaked-merge': leakedMerge,
  'leaked-share': leakedShare,
  'address-bar': addressBar,
  'shared-quota': sharedQuota,
  'locked-class': lockedClass,
  'full-replay-queue': fullReplayQueue,
  'skipped-questions': skippedQuestions,
  'much-work': draftQuota,
  'many-cockpits': manyInstructorViews,
  'coming-back': reconnectQuota,
  'slow-refusals': costlyRefusals,
  'full-replay': fullReplay,
  'fast-full-class': fastFullClass,
  'large-plan': largePlan,
  'move-burst': moveBurst,
  'costly-homework': costlyHomework,
  'costly-names': costlyNames,
  'full-roster': fullRosterRequests,
  'full-roster-pages': fullRosterPages,
  paths,
  origins,
  'public-link': publicLink,
  'hostile-input': hostileInput,
  headers,
  pages,
  'recordings-cli': recordingsCli,
  'recordings-page': recordingsPage,
  frames,
}
