// The puzzle step of a lesson. The server trusts no page: it replays each attack, and computes the right prediction.
// The puzzles load on demand, so that the demo class does not download them.

import type { CommandOrigin } from '#shared/classroom/class-record.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import {
  openPrediction,
  openPuzzleOf,
  recordWin,
  showAttack,
  shownAttackOf,
  winsOf,
} from '#shared/lesson/plans/puzzle-step.ts'
import { topics } from '#shared/lesson/topics.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { MessagesToServer } from '#shared/wire/messages.ts'
import type { UserRateLimits } from './attendance/user-rate-limits.ts'
import { applyChange } from './commands/apply-change.ts'
import type { ClassContext } from './context.ts'
import type { Questions } from './questions.ts'

type Dependencies = Pick<ClassContext, 'record' | 'recordStore'>

const loadPuzzles = () => import('#shared/lesson/plans/puzzle-rematch.ts')

/** Returns whether this version has all puzzles of a plan. Those of the built-in plans need no look-up. */
export async function hasAllPuzzles({ steps }: LessonPlan): Promise<boolean> {
  const ids = steps
    .flatMap(({ cues }) => cues.flatMap(cue => (cue.kind === 'puzzle' ? cue.puzzle : [])))
    .filter(
      id =>
        !topics.some(topic =>
          [topic.lessonPuzzle, topic.secondLessonPuzzle, ...(topic.laterLessonPuzzles ?? [])].includes(id),
        ),
    )
  if (ids.length === 0) return true
  return ids.every((await loadPuzzles()).hasPuzzle)
}

/** Replays a student's attack, and counts a win. Resolves to null once persisted, or to the reason for refusal. */
export async function submitAttack(
  context: Dependencies & { readonly rateLimits: UserRateLimits },
  student: string,
  { puzzle, moves }: MessagesToServer['attack'],
): Promise<ServerError | null> {
  if (!(await context.rateLimits.takeAttack(student))) return { code: 'too-many-requests' }
  if (openPuzzleOf(context.record) !== puzzle) return { code: 'puzzle-closed' }
  const error = await (await loadPuzzles()).verifyWin(puzzle, moves)
  if (error !== null) return error
  const result = await context.recordStore.changeInBatch('attack', record => recordWin(record, student, puzzle, moves))
  return result.ok ? null : result.reason
}

/** Resolves to the current puzzle and the attack that the class discusses, or to null if no puzzle is shown. */
async function loadAttack({ record }: Dependencies) {
  const { loadPuzzleGames, chooseAttack } = await loadPuzzles()
  const games = await loadPuzzleGames(openPuzzleOf(record) ?? '')
  return games && { games, attack: chooseAttack(games.original, shownAttackOf(record) ?? winsOf(record)?.attack) }
}

/** Shows the class's first winning attack, or else the stored one. */
export async function projectAttack(
  context: Dependencies & Pick<ClassContext, 'changed'>,
  commandId: CommandOrigin,
): Promise<ServerError | null> {
  const loaded = await loadAttack(context)
  if (loaded === null) return { code: 'puzzle-closed' }
  const { id } = loaded.games.original.puzzle
  return applyChange(context, commandId, record => showAttack(record, id, loaded.attack, context.recordStore.wallMs()))
}

/** Opens the vote on the rematch of that attack. */
export async function askForPrediction(
  context: Dependencies & { readonly questions: Questions },
  commandId: CommandOrigin,
): Promise<ServerError | null> {
  const loaded = await loadAttack(context)
  if (loaded === null) return { code: 'puzzle-closed' }
  const { createPrediction } = await import('#shared/lesson/plans/puzzle-prediction.ts')
  const prediction = createPrediction(loaded.games, loaded.attack, context.recordStore.wallMs() >>> 0)
  return context.questions.open(commandId, record => openPrediction(record, prediction))
}
